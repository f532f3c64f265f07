import { picturesIn } from '@/lib/pictures';
import { caretAt, type TextEdit, type TextRange } from './textBox';

export type Format = 'bold' | 'italic' | 'heading' | 'link' | 'bullets' | 'numbers' | 'quote' | 'code';

const listMarker = /^(?:[-*+]|\d+[.)]) /;
/** A label may contain a pair of brackets, and an address a pair of parentheses. */
const linkOrPicture = /!?\[((?:[^[\]]|\[[^[\]]*\])*)\]\(((?:[^()\n]|\([^()\n]*\))*)\)/g;

/** Returns the selection without the spaces at its ends, or the word at the caret. A picture is never part of that word. */
function wordsAt(text: string, { from, to }: TextRange): TextRange {
  if (from < to) {
    const selected = text.slice(from, to);
    const start = to - selected.trimStart().length;
    return { from: start, to: start + selected.trim().length };
  }
  const pictures = picturesIn(text);
  const isInWord = (at: number) => /\S/.test(text[at] ?? '') && !pictures.some((one) => one.from <= at && at < one.to);
  const word = { from, to };
  while (isInWord(word.from - 1)) word.from--;
  while (isInWord(word.to)) word.to++;
  return word;
}

/** Extends a range to whole lines. */
function linesAt(text: string, { from, to }: TextRange): TextRange {
  const end = text.indexOf('\n', Math.max(from, to - 1));
  return { from: text.slice(0, from).lastIndexOf('\n') + 1, to: end < 0 ? text.length : end };
}

/** Puts marks around a range, or removes those that it has. A caret keeps its place in the word. */
function toggleMarks(text: string, selection: TextRange, range: TextRange, open: string, close = open): TextEdit {
  const isInside = text.endsWith(open, range.from) && text.startsWith(close, range.to);
  const { from, to } = isInside ? { from: range.from - open.length, to: range.to + close.length } : range;
  const old = text.slice(from, to);
  const isMarked = old.length >= open.length + close.length && old.startsWith(open) && old.endsWith(close);
  const content = isMarked ? old.slice(open.length, -close.length) : old;
  const start = isMarked ? from : from + open.length;
  const end = start + content.length;
  const caret = Math.min(Math.max(selection.from + (isMarked ? -open.length : open.length), start), end);
  return {
    from,
    to,
    insert: isMarked ? content : open + content + close,
    selection: selection.from === selection.to ? caretAt(caret) : { from: start, to: end },
  };
}

/** Starts the selected lines with a prefix, which takes the place of `replaced`, or removes it if all of them match `present`. */
function togglePrefix(
  text: string,
  selection: TextRange,
  prefix: (index: number) => string,
  present: RegExp,
  replaced = present,
): TextEdit {
  const { from, to } = linesAt(text, selection);
  const lines = text.slice(from, to).split('\n');
  const removes = lines.every((line) => present.test(line));
  const block = lines.map((line, i) => (removes ? '' : prefix(i)) + line.replace(replaced, '')).join('\n');
  // Without a blank line, Markdown would make an adjacent paragraph a part of the list or quote.
  const gapTo = (line = '') => (removes || line.trim() === '' || present.test(line) ? '' : '\n');
  const above = gapTo(text.slice(0, from).split('\n').at(-2));
  const below = gapTo(text.slice(to).split('\n')[1]);
  const end = from + above.length + block.length;
  return {
    from,
    to,
    insert: above + block + below,
    selection: selection.from === selection.to ? caretAt(end) : { from: from + above.length, to: end },
  };
}

/** Replaces the links that the selection touches with their labels, or else their addresses. Returns undefined if there are none. */
function unlink(text: string, selection: TextRange): TextEdit | undefined {
  const touched = [...text.matchAll(linkOrPicture)].filter(
    ({ 0: markdown, index }) =>
      !markdown.startsWith('!') && index <= selection.to && selection.from <= index + markdown.length,
  );
  const [first] = touched;
  const last = touched.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const from = first.index;
  const to = last.index + last[0].length;
  const insert = text
    .slice(from, to)
    .replace(linkOrPicture, (markdown, label: string, address: string) =>
      markdown.startsWith('!') ? markdown : label || (address === 'url' ? '' : address),
    );
  return { from, to, insert, selection: { from, to: from + insert.length } };
}

/** Makes a link of a label or an address, and selects the part that is still to be typed. */
function link(text: string, { from, to }: TextRange): TextEdit {
  const words = text.slice(from, to);
  if (/^https?:\/\//.test(words)) return { from, to, insert: `[](${words})`, selection: caretAt(from + 1) };
  const address = to + '[]('.length;
  const selection = words === '' ? caretAt(from + 1) : { from: address, to: address + 'url'.length };
  return { from, to, insert: `[${words}](url)`, selection };
}

/** Returns the edit that applies a Markdown format to the selection, or removes it if it is applied already. */
export function formatEdit(format: Format, text: string, selection: TextRange): TextEdit {
  const words = wordsAt(text, selection);
  const edits: Record<Format, () => TextEdit> = {
    bold: () => toggleMarks(text, selection, words, '**'),
    italic: () => toggleMarks(text, selection, words, '_'),
    code: () =>
      text.slice(words.from, words.to).includes('\n')
        ? toggleMarks(text, selection, linesAt(text, words), '```\n', '\n```')
        : toggleMarks(text, selection, words, '`'),
    link: () => unlink(text, words) ?? link(text, words),
    heading: () => togglePrefix(text, selection, () => '## ', /^## /, /^#{1,6} /),
    quote: () => togglePrefix(text, selection, () => '> ', /^> ?/),
    bullets: () => togglePrefix(text, selection, () => '- ', /^[-*+] /, listMarker),
    numbers: () => togglePrefix(text, selection, (i) => `${String(i + 1)}. `, /^\d+[.)] /, listMarker),
  };
  return edits[format]();
}
