import { api } from '@/bridge/api';
import type { Import, ImportFile } from '@/bridge/api.gen';
import type { ImportFormat } from '@/bridge/types';
import { toBase64 } from '@/lib/base64';
import { readStored, writeStored } from '@/lib/storage';
import { createStore } from '@/lib/store';

/** The largest chunk that the native window can send in one request. */
export const chunkBytes = 256 * 1024;

export interface ImportRequest {
  as: ImportFormat;
  file: File;
  /** The kind of record that each document becomes. */
  kind?: string;
  /** The documents of which `file` consists, if there are several. */
  files?: ImportFile[];
}

/** These folders hold no documents, and are often larger than an import may be. */
const toolFolder = /\/(\.git|\.hg|\.svn|node_modules)\//;

/** Joins the chosen files into one upload, with paths that are relative to the chosen folder. Returns null if there are none. */
export function joinFiles(chosen: readonly File[]): Pick<ImportRequest, 'file' | 'files'> | null {
  const parts = chosen.filter((file) => !toolFolder.test(file.webkitRelativePath));
  const [first] = parts;
  if (first === undefined) return null;
  const folder = /^([^/]+)\//.exec(first.webkitRelativePath)?.[1];
  if (folder === undefined && parts.length === 1) return { file: first };
  return {
    file: new File(parts, folder ?? `${first.name}, …`),
    files: parts.map((file) => ({
      path: folder === undefined ? file.name : file.webkitRelativePath.slice(folder.length + 1),
      size: file.size,
    })),
  };
}

/** Uploads a file in chunks, then starts a dry run. Aborting cancels the import. `onProgress` receives the bytes sent so far. */
export async function uploadImportFile(
  request: ImportRequest,
  onProgress: (bytes: number) => void,
  signal: AbortSignal,
): Promise<Import> {
  const { file, ...options } = request;
  const job = await api.startImport({ ...options, name: file.name, size: file.size });
  for (let n = 0; n * chunkBytes < file.size; n++) {
    if (signal.aborted) return api.cancelImport(job.id);
    const chunk = await file.slice(n * chunkBytes, (n + 1) * chunkBytes).arrayBuffer();
    await api.importChunk(job.id, n, toBase64(new Uint8Array(chunk)));
    onProgress(Math.min(file.size, (n + 1) * chunkBytes));
  }
  return api.planImport(job.id);
}

export interface ImportUpload {
  name: string;
  sent: number;
  total: number;
  /** The average rate in bytes per second. */
  rate: number;
  stop: AbortController;
}

/** The upload in progress. It continues when the user navigates away. */
export const importUpload = createStore<ImportUpload | null>(null);

/** The id of the import that the screen shows; '' for none. */
export const currentImport = createStore<string>(readStored('import') ?? '');

/** Sets the import job that the import screen shows, and stores its id in the browser so that it survives a reload; '' clears it. */
export function rememberImport(id: string): void {
  currentImport.set(id);
  writeStored('import', id === '' ? null : id);
}

/** Makes the import screen ask for a new file, unless an import is busy or awaits confirmation. */
export async function forgetEndedImport(): Promise<void> {
  if (currentImport.get() === '') return;
  const job = await api.importJob(currentImport.get()).catch(() => undefined);
  if (!isBusy(job) && job?.state !== 'planned') rememberImport('');
}

/** Uploads a file with progress in `importUpload`, starts its dry run and makes the import the current one. Throws if a request fails. */
export async function beginImport(request: ImportRequest): Promise<void> {
  const stop = new AbortController();
  const startedAt = performance.now();
  importUpload.set({ name: request.file.name, sent: 0, total: request.file.size, rate: 0, stop });
  try {
    const job = await uploadImportFile(
      request,
      (sent) => {
        importUpload.set((upload) =>
          upload === null
            ? null
            : { ...upload, sent, rate: (1000 * sent) / Math.max(1, performance.now() - startedAt) },
        );
      },
      stop.signal,
    );
    rememberImport(job.id);
  } finally {
    importUpload.set(null);
  }
}

/** Reports whether an import is uploading, in its dry run or importing. One that awaits confirmation is not busy. */
export function isBusy(job: Import | undefined): boolean {
  return job !== undefined && ['receiving', 'planning', 'running'].includes(job.state);
}
