/** Truncates a text to `max` graphemes and adds an ellipsis. Emoji and accented letters are never split. */
export function truncate(text: string, max: number): string {
  if (text.length <= max) return text;
  const letters = new Intl.Segmenter(undefined, { granularity: 'grapheme' }).segment(text)[Symbol.iterator]();
  let short = '';
  for (let n = 0; n < max; n++) {
    const next = letters.next();
    if (next.done === true) return text;
    short += next.value.segment;
  }
  return letters.next().done === true ? text : `${short.trimEnd()}…`;
}

const contextWords = 3;

/**
 * Drops the common start of two texts, except for a few words, if truncating them to `max` characters could hide their first difference.
 */
export function trimToFirstDifference(before: string, after: string, max: number): [string, string] {
  if (before === after || Math.max(before.length, after.length) <= max) return [before, after];
  const wordsOf = (text: string) => text.split(/(?<=\s)/);
  const [old, fresh] = [wordsOf(before), wordsOf(after)];
  const differs = old.findIndex((word, at) => word !== fresh[at]);
  const start = (differs < 0 ? old.length : differs) - contextWords;
  return start <= 0 ? [before, after] : [`…${old.slice(start).join('')}`, `…${fresh.slice(start).join('')}`];
}
