import { post, put } from '@/bridge/http';
import { toBase64 } from '@/lib/base64';
import { newId } from '@/lib/ids';
import { chunkBytes } from '@/state/uploads';

export interface SignedManifest {
  manifest: File;
  signature: File;
}

/** Finds the only JSON file that has a signature among the chosen files. Packages may have signatures of their own, which are ignored. */
export function findSignedManifest(files: readonly File[]): SignedManifest | undefined {
  const pairs = files.flatMap((manifest) => {
    const signature = files.find(({ name }) => name === `${manifest.name}.minisig`);
    return manifest.name.endsWith('.json') && signature !== undefined ? [{ manifest, signature }] : [];
  });
  return pairs.length === 1 ? pairs[0] : undefined;
}

const readChunk = async (file: File, offset = 0) =>
  toBase64(new Uint8Array(await file.slice(offset, offset + chunkBytes).arrayBuffer()));

/** Has the manifest verified, uploads those of its packages that are among `files`, and saves the update. */
export async function uploadUpdate(
  signed: SignedManifest,
  files: readonly File[],
  onProgress: (percent: number) => void,
  signal: AbortSignal,
): Promise<void> {
  const body = { manifest: await readChunk(signed.manifest), signature: await readChunk(signed.signature) };
  const { packages } = await post('/updates/verify', { body, signal });
  const chosen = packages.flatMap(({ target, file: name }) =>
    files.filter((file) => file.name === name).map((file) => ({ target, file, id: newId() })),
  );
  const total = chosen.reduce((sum, { file }) => sum + file.size, 0);
  let finished = 0;
  try {
    for (const { file, id } of chosen) {
      for (let offset = 0; offset < file.size; offset += chunkBytes) {
        // A chunk is never aborted, because it could then arrive after its upload was discarded.
        signal.throwIfAborted();
        await put('/updates/uploads/{id}', {
          path: { id },
          body: { offset, data: await readChunk(file, offset) },
        });
        onProgress(Math.round((100 * (finished + offset)) / total));
      }
      finished += file.size;
    }
    const uploads = Object.fromEntries(chosen.map(({ target, id }) => [target, id]));
    await post('/updates', { body: { ...body, uploads }, signal });
  } catch (error) {
    await Promise.allSettled(chosen.map(({ id }) => post('/updates/uploads/{id}/cancel', { path: { id } })));
    throw error;
  }
}
