import { describe, expect, it } from 'vitest';
import { pairLines, type DiffedLine, splitIntoHunks, countDiffLines, distinguishingLabels } from './diff';

const lines = (text: string): DiffedLine[] =>
  text.split('\n').map((line) => ({ op: line.slice(0, 1) as DiffedLine['op'], text: line.slice(1) }));
const kept = (n: number) => Array.from({ length: n }, (_, i) => ` line ${String(i)}`).join('\n');

describe('pairLines', () => {
  it('pairs removed lines with the lines that replace them', () => {
    const pairs = pairLines(lines(' a\n-b\n-c\n+B\n d\n+e'));
    expect(pairs.map(({ left, right }) => [left?.text, right?.text])).toEqual([
      ['a', 'a'],
      ['b', 'B'],
      ['c', undefined],
      ['d', 'd'],
      [undefined, 'e'],
    ]);
  });
  it('returns no pairs for an empty diff', () => {
    expect(pairLines([])).toEqual([]);
  });
});

describe('splitIntoHunks', () => {
  it('folds lines far from a difference and loses none', () => {
    const all = lines(`${kept(10)}\n-x\n+y\n${kept(12)}`);
    const cut = splitIntoHunks(all);
    expect(cut.map((one) => [one.folded, one.lines.length])).toEqual([
      [true, 7],
      [false, 8],
      [true, 9],
    ]);
    expect(cut.flatMap((one) => one.lines)).toEqual(all);
  });
  it('does not fold short runs', () => {
    expect(splitIntoHunks(lines(`${kept(5)}\n+x`)).every((one) => !one.folded)).toBe(true);
  });
});

describe('countDiffLines', () => {
  it('counts both sides', () => {
    expect(countDiffLines(lines('-a\n+b\n+c\n d'))).toEqual({ added: 2, removed: 1 });
  });
});

describe('distinguishingLabels', () => {
  const [start, end] = ['The printer on the second floor prints ', ' pages since this morning'];
  it.each([
    ['short texts stay whole', ['High', 'Low'], ['High', 'Low']],
    ['one word of long texts', [`${start}blank${end}`, `${start}black${end}`], ['…blank…', '…black…']],
    ['more words at the end', [`${start}blank`, `${start}blank pages`], ['…blank', '…blank pages']],
    [
      'more words at the beginning',
      [`${start}blank`, `Colleagues say: ${start}blank`],
      ['The…', 'Colleagues say: The…'],
    ],
    [
      'letters of one long word',
      [`https://files.example.org/reports/${'a'.repeat(30)}1`, `https://files.example.org/reports/${'a'.repeat(30)}2`],
      ['…1', '…2'],
    ],
    ['a short text beside a long one', ['Empty', `${start}blank${end}`], ['Empty', 'The printer on the second fl…']],
  ])('%s', (_what, texts, want) => {
    expect(distinguishingLabels(texts, 28)).toEqual(want);
  });
});
