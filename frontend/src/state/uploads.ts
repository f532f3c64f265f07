import type { QueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import { ApiError } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { toBase64 } from '@/lib/base64';
import { type Catalogue, errorMessage } from '@/lib/i18n';
import { newId } from '@/lib/ids';
import { isPicture } from '@/lib/pictures';
import { createStore } from '@/lib/store';
import { type DraftFile, draftFile, draftFileName, dropUnusedDraftFiles } from './draftFiles';
import { draftsOf, dropDraft, readDraft, writeDraft } from './drafts';
import { describeError, toast } from './toasts';

/** The largest chunk that the native window can send in one request. */
export const chunkBytes = 256 * 1024;
/** How many times an upload asks for the current offset after a chunk was refused for its offset. */
const resyncsMax = 5;

/** An attachment being uploaded. It continues when the user navigates away. */
export interface PendingUpload {
  /** Also the attachment's id, so that a retry creates no duplicate. */
  item: string;
  record: string;
  file: File;
  name: string;
  sent: number;
  error: unknown;
  stop: AbortController;
  /** For a signature: the signer and the signed statement. */
  signature?: { signer: string; signed: string };
  /** It belongs to a text or form that is being saved, so it does not join a reply that is being written. */
  ofDraft?: true;
  /** It is a picture in a text, so it is not published without that text. */
  inline?: boolean;
}

/** The uploads in progress or failed, oldest first. */
export const uploads = createStore<readonly PendingUpload[]>([]);

/** Followed by a file's id, the key of a draft that names the record which still lacks the file. It also keeps the file's content. */
const unfinishedPrefix = 'upload/';

/** Merges `part` into the entry of `uploads` with this item id. */
function updateUpload(item: string, part: Partial<PendingUpload>): void {
  uploads.set((all) => all.map((upload) => (upload.item === item ? { ...upload, ...part } : upload)));
}

/** Removes an entry from `uploads`, without cancelling its request. */
function removeUpload(item: string): void {
  uploads.set((all) => all.filter((upload) => upload.item !== item));
  if (readDraft(unfinishedPrefix + item) === undefined) return;
  dropDraft(unfinishedPrefix + item);
  dropUnusedDraftFiles();
}

/**
 * Uploads a file, attaches it to a record and returns whether that succeeded. Progress and errors are kept in the `uploads` store. For a
 * signature image, `signature` gives the signer and the signed statement.
 */
export async function attachFile(
  client: QueryClient,
  record: string,
  file: File,
  name: string,
  signature?: PendingUpload['signature'],
): Promise<boolean> {
  const stop = new AbortController();
  const upload: PendingUpload = {
    item: newId(),
    record,
    file,
    name,
    sent: 0,
    error: null,
    stop,
    ...(signature && { signature }),
  };
  uploads.set((all) => [...all, upload]);
  return uploadAndAttach(client, upload);
}

/** Attaches a draft's file under the id by which the draft's text refers to it, and returns whether that succeeded. It can be repeated. */
export function attachDraftFile(
  client: QueryClient,
  record: string,
  kept: DraftFile,
  inline = false,
): Promise<boolean> {
  writeDraft(unfinishedPrefix + kept.item, record);
  return uploadAndAttach(client, listDraftUpload(record, kept, inline, null));
}

/** Adds a draft's file to `uploads`, in place of any earlier attempt. */
function listDraftUpload(
  record: string,
  { item, file, name }: DraftFile,
  inline: boolean,
  error: unknown,
): PendingUpload {
  const upload: PendingUpload = {
    item,
    record,
    file,
    name,
    sent: 0,
    error,
    stop: new AbortController(),
    ofDraft: true,
    inline,
  };
  uploads.set((all) => [...all.filter((other) => other.item !== item), upload]);
  return upload;
}

/** Lists the files of drafts that a record still lacked before a restart as failed uploads, and reports those whose content is lost. */
export function restoreUploads(t: Catalogue, record: string, attached: readonly { item: string }[]): void {
  for (const { key, value } of draftsOf(unfinishedPrefix)) {
    const item = key.slice(unfinishedPrefix.length);
    if (value !== record || uploads.get().some((upload) => upload.item === item)) continue;
    const kept = draftFile(item);
    if (attached.some((file) => file.item === item)) {
      removeUpload(item);
    } else if (kept === undefined) {
      toast({ tone: 'bad', message: t.draftFiles.attachAgain({ name: draftFileName(item) }) });
      removeUpload(item);
    } else {
      // Where a picture was added is no longer known, and publishing it by mistake would be worse than withholding it.
      listDraftUpload(record, kept, isPicture(kept.file), new ApiError(t.draftFiles.interrupted, 'unavailable', 0));
    }
  }
}

/** Resumes a failed upload, attaches the file to its record and returns whether that succeeded. */
export function retryUpload(client: QueryClient, item: string): Promise<boolean> {
  const upload = uploads.get().find((candidate) => candidate.item === item);
  if (upload === undefined) return Promise.resolve(false);
  updateUpload(item, { error: null });
  return uploadAndAttach(client, { ...upload, error: null });
}

/** Returns the failed upload of a file, or undefined if the file was attached or its upload was cancelled. */
export function failedUploadOf(file: File): PendingUpload | undefined {
  return uploads.get().find((upload) => upload.file === file && upload.error !== null);
}

/**
 * Reports a file's failed upload in a toast with a button that retries it, for screens that do not list uploads. `describe` replaces the
 * default message, and `onAttached` is called when a retry succeeds.
 */
export function toastFailedUpload(
  client: QueryClient,
  t: Catalogue,
  file: File,
  options: { describe?: (reason: string) => string; onAttached?: () => void } = {},
): void {
  const upload = failedUploadOf(file);
  if (upload === undefined) return;
  const { code, message } = describeError(upload.error);
  const reason = errorMessage(t, code, message);
  const retry = async () => {
    // The upload may have been retried from the record's list of attachments in the meantime.
    if (failedUploadOf(file) === undefined) return;
    if (await retryUpload(client, upload.item)) options.onAttached?.();
    else toastFailedUpload(client, t, file, options);
  };
  toast({
    tone: 'bad',
    message: options.describe?.(reason) ?? t.attachments.failed({ name: upload.name, reason }),
    action: { label: t.attachments.retry, run: () => void retry() },
  });
}

/** Stops an upload that is not attached yet, removes it from the list, and asks the program to delete what it has received. */
export function cancelUpload(item: string): void {
  const upload = uploads.get().find((candidate) => candidate.item === item);
  upload?.stop.abort();
  removeUpload(item);
  // If this request fails, the program deletes the partial upload after a week.
  if (upload !== undefined) api.cancelUpload(upload.record, item).catch(() => undefined);
}

/**
 * Uploads the remaining chunks and attaches the file. Success removes it from `uploads`; a failure is stored there unless it was cancelled.
 */
async function uploadAndAttach(client: QueryClient, upload: PendingUpload): Promise<boolean> {
  const { item, record, file, stop } = upload;
  try {
    await uploadChunks(upload);
    if (stop.signal.aborted) return false;
    const sha256 = await checksumOf(file);
    if (stop.signal.aborted) return false;
    const all = await api.attach(record, item, {
      name: upload.name,
      size: file.size,
      media: file.type,
      ...(sha256 === '' ? {} : { sha256 }),
      ...(upload.inline === true && { inline: true }),
      ...upload.signature,
    });
    client.setQueryData(keys.attachments(record), all);
    removeUpload(item);
    return true;
  } catch (error) {
    if (!stop.signal.aborted) updateUpload(item, { error });
    return false;
  }
}

/** The largest file that gets a checksum. The browser must hold the whole file in memory to hash it. */
const checksumBytesMax = 64 * 1024 * 1024;

/**
 * Returns the file's current SHA-256, so that the program refuses a file that changed during the upload; '' for a large
 * file or without Web Crypto. The program always hashes what it received, and other devices verify that hash.
 */
async function checksumOf(file: File): Promise<string> {
  // Despite its type, `subtle` is missing outside a secure context.
  const { subtle } = globalThis.crypto as { subtle?: SubtleCrypto };
  if (subtle === undefined || file.size > checksumBytesMax) return '';
  const sum = await subtle.digest('SHA-256', new Uint8Array(await file.arrayBuffer()));
  return [...new Uint8Array(sum)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * Uploads chunks from the offset that the program reports, and updates the progress. After a 409 it asks for the offset again, up to
 * `resyncsMax` times.
 */
async function uploadChunks({ item, record, file, name, stop }: PendingUpload): Promise<void> {
  const begin = () => api.beginUpload(record, item, { name, size: file.size, media: file.type });
  let { received, attached } = await begin();
  for (let resyncs = 0; !attached && received < file.size && !stop.signal.aborted;) {
    updateUpload(item, { sent: received });
    const chunk = await file.slice(received, received + chunkBytes).arrayBuffer();
    try {
      ({ received } = await api.uploadBytes(record, item, received, toBase64(new Uint8Array(chunk))));
    } catch (error) {
      if (!(error instanceof ApiError) || error.status !== 409 || ++resyncs > resyncsMax) throw error;
      ({ received, attached } = await begin());
    }
  }
  updateUpload(item, { sent: file.size });
}
