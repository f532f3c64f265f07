import { describe, expect, it, vi } from 'vitest';
import { createReadBatcher } from './readBatch';

const echo = () =>
  vi.fn((paths: readonly string[]) =>
    Promise.resolve(paths.map((path) => ({ status: path === '/missing' ? 404 : 200, body: { path } }))),
  );

describe('createReadBatcher', () => {
  it('sends simultaneous reads together, and leaves a failed one to its caller', async () => {
    const send = echo();
    const read = createReadBatcher(send);
    const bodies = await Promise.all(['/me', '/missing', '/kinds'].map(read));
    expect(bodies).toEqual([{ path: '/me' }, undefined, { path: '/kinds' }]);
    expect(send).toHaveBeenCalledExactlyOnceWith(['/me', '/missing', '/kinds']);
  });

  it('leaves a single read to its caller', async () => {
    const send = echo();
    expect(await createReadBatcher(send)('/me')).toBeUndefined();
    expect(send).not.toHaveBeenCalled();
  });

  it('leaves all reads to their callers when the batch fails', async () => {
    const read = createReadBatcher(() => Promise.reject(new Error('locked')));
    expect(await Promise.all(['/me', '/kinds'].map(read))).toEqual([undefined, undefined]);
  });

  it('splits a batch with too many reads or too long an address', async () => {
    const send = echo();
    const read = createReadBatcher(send);
    await Promise.all(Array.from({ length: 45 }, (_, i) => read(`/records/${String(i)}`)));
    await Promise.all(Array.from({ length: 4 }, () => read(`/search?q=${'a'.repeat(2500)}`)));
    expect(send.mock.calls.map(([paths]) => paths.length)).toEqual([40, 5, 2, 2]);
  });
});
