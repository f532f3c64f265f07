import { fromBase64, toBase64 } from '@/lib/base64';
import { newId } from '@/lib/ids';
import { hasKeys } from '@/lib/hasKeys';
import { draftsOf, dropDraft, readDraft, writeDraft } from './drafts';
import { flushDrafts } from './draftSync';

/*
 * The files of unsaved forms and texts. A draft refers to a file by its id, which later becomes the attachment's id. The content is saved as
 * further drafts, so that it survives a reload, belongs to the same person and is encrypted like the text.
 */

const prefix = 'file/';
/** The native window cannot send more in one request. */
const chunkBytes = 192 * 1024;
/** Every page loads all drafts when it starts, so files beyond this total are kept only in memory. */
const savedBytesMax = 16 * 1024 * 1024;

interface FileDraft {
  name: string;
  type: string;
  size: number;
  /** the number of saved parts; 0 for a file that is only in memory */
  chunks: number;
}

export interface DraftFile {
  item: string;
  file: File;
  name: string;
  /** it survives a reload */
  saved: boolean;
}

const inMemory = new Map<string, DraftFile & { url?: string }>();

function isFileDraft(value: unknown): value is FileDraft {
  return hasKeys(value, 'name', 'size', 'chunks');
}

/** Returns the total size of the files that are saved as drafts. */
function savedBytes(): number {
  return draftsOf(prefix).reduce(
    (sum, { value }) => sum + (isFileDraft(value) && value.chunks > 0 ? value.size : 0),
    0,
  );
}

/** Keeps a file for a draft and returns its new id. It can be read at once, and is saved in the background. */
export function keepDraftFile(file: File, name: string): string {
  const item = newId();
  const saved = savedBytes() + file.size <= savedBytesMax;
  const chunks = saved ? Math.max(1, Math.ceil(file.size / chunkBytes)) : 0;
  const kept = { item, file, name, saved };
  inMemory.set(item, kept);
  writeDraft(prefix + item, { name, type: file.type, size: file.size, chunks } satisfies FileDraft);
  if (saved)
    saveContent(kept, chunks).catch(() => {
      kept.saved = false; // it cannot be read, which its upload will report
    });
  return item;
}

/** Saves a file's content at once, because a closing page can send only little. */
async function saveContent({ item, file }: DraftFile, chunks: number): Promise<void> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (!inMemory.has(item)) return;
  for (let i = 0; i < chunks; i++)
    writeDraft(`${prefix}${item}/${String(i)}`, toBase64(bytes.subarray(i * chunkBytes, (i + 1) * chunkBytes)));
  await flushDrafts();
}

/** Returns a kept file, or undefined if its content did not survive a reload. */
export function draftFile(item: string): DraftFile | undefined {
  const header = readDraft(prefix + item);
  if (inMemory.has(item) || !isFileDraft(header) || header.chunks === 0) return inMemory.get(item);
  const parts = Array.from({ length: header.chunks }, (_, i) => readDraft(`${prefix}${item}/${String(i)}`));
  if (!parts.every((part) => typeof part === 'string')) return undefined;
  const file = new File(parts.map(fromBase64), header.name, { type: header.type });
  inMemory.set(item, { item, file, name: header.name, saved: true });
  return inMemory.get(item);
}

/** Returns the name of a kept file, even if its content is lost. */
export function draftFileName(item: string): string {
  const header = readDraft(prefix + item);
  return isFileDraft(header) ? header.name : '';
}

/** Returns an address under which this page can show a kept picture. */
export function draftFileUrl(item: string): string | undefined {
  const kept = draftFile(item) && inMemory.get(item);
  if (kept !== undefined) kept.url ??= URL.createObjectURL(kept.file);
  return kept?.url;
}

/** Deletes the files to which no draft refers any more. Call it after a draft was submitted or discarded. */
export function dropUnusedDraftFiles(): void {
  const stored = draftsOf(prefix);
  if (stored.length === 0) return;
  const references = JSON.stringify(draftsOf('').filter(({ key }) => !key.startsWith(prefix)));
  for (const { key } of stored) {
    const [, item = ''] = key.split('/');
    if (references.includes(item)) continue;
    dropDraft(key);
    const url = inMemory.get(item)?.url;
    if (url !== undefined) URL.revokeObjectURL(url);
    inMemory.delete(item);
  }
}
