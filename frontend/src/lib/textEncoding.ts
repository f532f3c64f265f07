/** The text of a file as editors save it: UTF-8, UTF-16 with its mark, or Windows' Western code page. Null where it is no text. */
export function savedText(bytes: Uint8Array): string | null {
  const marked = { '255,254': 'utf-16le', '254,255': 'utf-16be' }[bytes.subarray(0, 2).join()];
  let text: string;
  try {
    text = new TextDecoder(marked ?? 'utf-8', { fatal: true }).decode(bytes);
  } catch {
    text = new TextDecoder('windows-1252').decode(bytes);
  }
  return text.includes('\0') || text.startsWith('%PDF') ? null : text;
}
