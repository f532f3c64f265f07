/** Decodes a text file as UTF-8, UTF-16 with a byte order mark, or Windows-1252. Returns null for binary files. */
export function decodeTextFile(bytes: Uint8Array): string | null {
  const bomEncoding = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.subarray(0, 2).join()];
  let text: string;
  try {
    text = new TextDecoder(bomEncoding ?? 'utf-8', { fatal: true }).decode(bytes);
  } catch {
    text = new TextDecoder('windows-1252').decode(bytes);
  }
  return text.includes('\0') || text.startsWith('%PDF') ? null : text;
}
