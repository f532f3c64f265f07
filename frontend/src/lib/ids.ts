/** A UUIDv7: 48 bits of milliseconds, then random bits, so that ids made later sort later. */
export function newId(
  now: number = Date.now(),
  random: (bytes: Uint8Array<ArrayBuffer>) => Uint8Array = (b) => crypto.getRandomValues(b),
): string {
  const bytes = random(new Uint8Array(16));
  let rest = now;
  for (let i = 5; i >= 0; i--) {
    bytes[i] = rest % 256;
    rest = Math.floor(rest / 256);
  }
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x70;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  const hex = Array.from(bytes, (b) => b.toString(16).padStart(2, '0')).join('');
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}

/**
 * Returns a draft's id after one of its values was entered. The program takes a second save with the same id for a retry and ignores it,
 * so a changed draft needs a new one: the first save may have succeeded although its response was lost.
 */
export const idAfterInput = (id: string, before: unknown, after: unknown): string =>
  id !== '' && JSON.stringify(before) === JSON.stringify(after) ? id : newId();

/** Returns a function that gives the same id for the same values, and a new one once they have changed; see `idAfterInput`. */
export function idsByValues(): (values: unknown) => string {
  let last: { id: string; values?: unknown } = { id: '' };
  return (values) => {
    last = { id: idAfterInput(last.id, last.values, values), values };
    return last.id;
  };
}

/** Reports whether a text has the form of a record's id. */
export const isId = (text: string): boolean => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text);
