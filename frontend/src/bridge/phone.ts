import { toBase64 } from '@/lib/base64';
import { apiBase, call, get, put, type ResponseOf } from './http';

/** A weak signal often leaves a request hanging instead of failing it. */
const timeout = () => AbortSignal.timeout(60_000);

/** Small enough to arrive within the timeout at 30 kbit/s. */
const chunkBytes = 128 * 1024;

interface ActionRequest {
  name: string;
  id: string;
  at: string;
  record: string;
  input: unknown;
}

/** The calls of the phone app's sync. They throw an ApiError, or a TimeoutError. */
export const phoneApi = {
  session: () => get('/phone/session', { signal: AbortSignal.timeout(15_000) }),

  /** Downloads a dataset. `data` is missing if its version is still `known`. `key` chooses the content of a selection. */
  dataset: (name: string, known: string | undefined, key?: readonly string[]) =>
    call<{ version: string; data?: unknown }>('get', `/phone/data/${name}`, {
      query: { known, key },
      signal: timeout(),
    }),

  send: ({ name, id, at, record, input }: ActionRequest) =>
    call<ResponseOf<'/phone/actions/set', 'post'>>('post', `/phone/actions/${name}`, {
      body: { id, at, record, input },
      signal: timeout(),
    }),

  /** Uploads an action's file, from where an earlier attempt stopped. */
  async upload(id: string, bytes: Uint8Array): Promise<void> {
    const send = async (offset: number, length: number) => {
      const body = { size: bytes.length, offset, data: toBase64(bytes.subarray(offset, offset + length)) };
      return (await put('/phone/uploads/{id}', { path: { id }, body, signal: timeout() })).received;
    };
    let received = await send(0, 0);
    while (received < bytes.length) received = await send(received, chunkBytes);
  },

  /** Downloads a scaled copy of the picture that has this path on a desktop. */
  picture(path: string): Promise<Blob> {
    const [, , id = '', , item = ''] = path.slice(apiBase.length).split('/');
    return call('get', `/phone/pictures/${id}/${item}`, { signal: timeout() }, 'blob');
  },
};
