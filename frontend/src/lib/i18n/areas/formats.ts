const parts: Record<string, string> = { '%q': '"(.*)"', '%s': '(.+?)', '%d': '(\\d+)' };

function expression(format: string): RegExp {
  const literal = format.replaceAll('\\"', '"').replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
  // A format that ends in a space is a prefix, to which the server appends more text.
  return new RegExp(`^${literal.replace(/%[qsd]/g, (part) => parts[part] ?? part)}${format.endsWith(' ') ? '' : '$'}`);
}

/**
 * Builds a translator from the server's format strings: %q is a quoted string, %s a word and %d a number, and $1 in the translation refers
 * to the first of them. The first matching format is used. A sentence that matches none is returned unchanged.
 */
export function translator(
  formats: readonly (readonly [string, string])[],
  wordFor: (word: string) => string,
): (said: string) => string {
  const known = formats.map(([format, words]) => [expression(format), words] as const);
  return (said) => {
    for (const [pattern, words] of known) {
      const match = pattern.exec(said);
      if (match === null) continue;
      return words.replace(/\$(\d)/g, (_, n: string) => wordFor(match[Number(n)] ?? '')) + said.slice(match[0].length);
    }
    return said;
  };
}
