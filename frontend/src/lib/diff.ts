import { truncate } from './truncate';

/** One line of a diff: unchanged, added or removed, with its line number on each side that has it. */
export interface DiffedLine {
  op: ' ' | '+' | '-';
  old?: number;
  new?: number;
  text: string;
}

export interface LinePair<L> {
  left: L | null;
  right: L | null;
}

/** Arranges a diff side by side, pairing removed lines with the lines that replace them. */
export function pairLines<L extends DiffedLine>(lines: readonly L[]): LinePair<L>[] {
  const pairs: LinePair<L>[] = [];
  let removed: L[] = [];
  let added: L[] = [];
  const flush = () => {
    for (let i = 0; i < Math.max(removed.length, added.length); i++)
      pairs.push({ left: removed[i] ?? null, right: added[i] ?? null });
    removed = [];
    added = [];
  };
  for (const line of lines) {
    if (line.op === '-') removed.push(line);
    else if (line.op === '+') added.push(line);
    else {
      flush();
      pairs.push({ left: line, right: line });
    }
  }
  flush();
  return pairs;
}

export interface DiffHunk<L> {
  /** the lines are unchanged, far from any difference and numerous enough to fold */
  folded: boolean;
  lines: L[];
}

const foldMin = 4;

/** Splits a diff into hunks within `context` lines of a difference and the unchanged runs between them, which may be folded. */
export function splitIntoHunks<L extends DiffedLine>(lines: readonly L[], context = 3): DiffHunk<L>[] {
  const near = new Set<number>();
  lines.forEach((line, i) => {
    if (line.op === ' ') return;
    for (let at = i - context; at <= i + context; at++) near.add(at);
  });
  const found: DiffHunk<L>[] = [];
  lines.forEach((line, i) => {
    const folded = !near.has(i);
    const last = found.at(-1);
    if (last?.folded === folded) last.lines.push(line);
    else found.push({ folded, lines: [line] });
  });
  return found.map((one) => (one.folded && one.lines.length < foldMin ? { ...one, folded: false } : one));
}

/** How many lines were added and removed. */
export function countDiffLines(lines: readonly DiffedLine[]): { added: number; removed: number } {
  return { added: lines.filter((one) => one.op === '+').length, removed: lines.filter((one) => one.op === '-').length };
}

/** Returns how many leading elements all the lists have in common. */
function commonPrefixLength(parts: readonly (readonly string[])[]): number {
  const [first = []] = parts;
  const end = first.findIndex((part, i) => parts.some((one) => one[i] !== part));
  return end < 0 ? first.length : end;
}

/**
 * Takes texts that are split into parts, and returns each with the leading and trailing parts that all share replaced by an ellipsis. At
 * least one part remains, and the remainder is truncated to `max` characters.
 */
function trimCommonAffixes(parts: readonly (readonly string[])[], max: number): string[] {
  const shortest = Math.min(...parts.map((one) => one.length));
  const start = Math.max(0, Math.min(commonPrefixLength(parts), shortest - 1));
  const end = Math.min(commonPrefixLength(parts.map((one) => [...one].reverse())), shortest - 1 - start);
  return parts.map((one) => {
    const middle = one
      .slice(start, one.length - end)
      .join('')
      .trim();
    return `${start > 0 ? '…' : ''}${truncate(middle, max)}${end > 0 && middle.length <= max ? '…' : ''}`;
  });
}

/** Returns short labels that tell texts apart: the texts themselves if all are short, otherwise the parts that differ. */
export function distinguishingLabels(texts: readonly string[], max: number): string[] {
  const whole = texts.map((text) => truncate(text, max));
  if (whole.every((text, i) => text === texts[i])) return whole;
  const byWords = trimCommonAffixes(
    texts.map((text) => text.split(/(?<=\s)(?=\S)/)),
    max,
  );
  if (new Set(byWords).size === new Set(texts).size) return byWords;
  const letters = new Intl.Segmenter(undefined, { granularity: 'grapheme' });
  return trimCommonAffixes(
    texts.map((text) => [...letters.segment(text)].map((one) => one.segment)),
    max,
  );
}
