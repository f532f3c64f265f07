import type { BatchResponse } from './api.gen';

/** The most reads that the API accepts in one batch. */
const readsMax = 40;

/** Keeps a batch's address below the 8 kB that reverse proxies accept by default. */
const addressLengthMax = 6000;

interface Read {
  /** the path below the API's base, with its query */
  path: string;
  resolve: (body: unknown) => void;
}

/** Splits reads into batches that respect the limits. */
function intoBatches(reads: readonly Read[]): Read[][] {
  const batches: Read[][] = [];
  let length = 0;
  for (const read of reads) {
    const added = new URLSearchParams({ path: read.path }).toString().length + 1;
    const last = batches.at(-1);
    if (last !== undefined && last.length < readsMax && length + added <= addressLengthMax) {
      last.push(read);
      length += added;
    } else {
      batches.push([read]);
      length = added;
    }
  }
  return batches;
}

/**
 * Returns a function that collects the reads of one render and sends them together, so that their results are also drawn together. It
 * resolves to a read's response body, or to undefined if the read was the only one or has failed. The caller then sends it alone, so that
 * errors and expired sessions are handled in one place.
 */
export function createReadBatcher(
  send: (paths: readonly string[]) => Promise<readonly BatchResponse[]>,
): (path: string) => Promise<unknown> {
  let waiting: Read[] = [];
  const run = async (batch: readonly Read[]) => {
    const responses = batch.length === 1 ? [] : await send(batch.map(({ path }) => path)).catch(() => []);
    batch.forEach(({ resolve }, i) => {
      resolve(responses[i]?.status === 200 ? responses[i].body : undefined);
    });
  };
  const flush = () => {
    const reads = waiting;
    waiting = [];
    for (const batch of intoBatches(reads)) void run(batch);
  };
  return (path) =>
    new Promise((resolve) => {
      if (waiting.length === 0) queueMicrotask(flush);
      waiting.push({ path, resolve });
    });
}
