/** The types of images that Markdown may embed. */
const pictureTypes = ['image/png', 'image/jpeg', 'image/gif', 'image/webp'];

export const isPicture = (file: File): boolean => pictureTypes.includes(file.type);

/** Returns the API path by which Markdown text embeds an attachment as an image. */
export const picturePath = (id: string, item: string): string => `/api/v1/records/${id}/attachments/${item}/content`;

/** Returns the address by which an unsaved text embeds a picture that is not attached yet. */
export const draftPicturePath = (item: string): string => `draft:${item}`;

const draftPicture = /!\[([^\]]*)\]\(draft:([0-9a-f-]{36})\)/g;

/** Inserts an image on a line of its own, after the selection of a text area. */
export function insertPicture(field: HTMLTextAreaElement, name: string, path: string): void {
  const newLine = field.selectionEnd === 0 || field.value[field.selectionEnd - 1] === '\n' ? '' : '\n';
  const picture = `${newLine}![${name.replace(/[[\]\\]/g, '')}](${path})\n`;
  field.setRangeText(picture, field.selectionEnd, field.selectionEnd, 'end');
}

/** Returns the ids of the pictures that a text embeds and that are not attached yet. */
export function draftPicturesIn(text: string): string[] {
  return [...new Set([...text.matchAll(draftPicture)].map(([, , item = '']) => item))];
}

/** Returns the text with its draft pictures pointing to the attachments of the same ids on a record. */
export function withAttachedPictures(text: string, id: string): string {
  return text.replace(draftPicture, (_, name: string, item: string) => `![${name}](${picturePath(id, item)})`);
}

/** Returns the text without one of its draft pictures. */
export function withoutDraftPicture(text: string, item: string): string {
  return text.replace(new RegExp(`!\\[[^\\]]*\\]\\(${draftPicturePath(item)}\\)\\n?`, 'g'), '');
}
