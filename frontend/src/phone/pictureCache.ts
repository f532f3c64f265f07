/** The cache from which the service worker serves attached pictures, under the paths that they have on a desktop. */
export const pictureCacheName = 'holdfast-pictures';

export const picturePathPattern = /\/api\/v1\/records\/[0-9a-f-]{36}\/attachments\/[0-9a-f-]{36}\/content/;
