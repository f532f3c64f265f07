// The editor's share of backend/format/budget, which keeps somebody else's text from freezing the page.
import type { Definition, Nodes } from 'mdast';

const nestingMax = 200;
const repeatedMax = (size: number) => 65_536 + 8 * size;
/** A step of this parser takes about twenty times as long as one of the server's. */
const stepsMax = (size: number) => 25_000_000 + 50 * size;
export const cellsMax = (size: number): number => 10_000 + size / 2;

const countOf = (text: string, pattern: RegExp) => text.match(pattern)?.length ?? 0;

/** Yields the lines outside fenced code. A fence that is indented may end with its list item, so its lines count too. */
function* linesOutsideCode(source: string): Generator<string> {
  let open: { fence: string; isSkipped: boolean } | undefined;
  for (const line of source.split(/\r\n?|\n/)) {
    const [, indent, fence, info = ''] = /^( {0,3})(`{3,}|~{3,})(.*)/s.exec(line) ?? [];
    if (open?.isSkipped !== true) yield line;
    if (fence === undefined) continue;
    if (open !== undefined) open = fence.startsWith(open.fence) && info.trim() === '' ? undefined : open;
    else if (fence.startsWith('~') || !info.includes('`')) open = { fence, isSkipped: indent === '' };
  }
}

/** Reports whether a text can be parsed in reasonable time, and its tables filled up to the width of their headers. */
export function isParsable(source: string): boolean {
  let [steps, cells, signs, columns, depth] = [0, 0, 0, 0, 0];
  for (const line of linesOutsideCode(source)) {
    const markers = /^(?:[ \t>]|(?:[-+*]|\d{1,9}[.)])(?=[ \t])){0,2000}/.exec(line)?.[0] ?? '';
    const words = line.slice(markers.length);
    const levels = countOf(markers, /[>+*.)-]| {4}|\t/g);
    if (line.trim() === '') [signs, columns] = [0, 0];
    else if (columns > 0 || /^ {0,3}(?:[-+*]|\d\.) /.test(markers)) signs = 0;
    if (words.includes('-') && !/[^|:\s-]/.test(words)) columns = Math.max(columns, countOf(words, /-+/g));
    // Each sign is compared with the earlier ones of its paragraph.
    const added = countOf(words.replace(/\\.|(?<=\w)_(?=[^\W_])/g, ''), /\*{1,4}|_{1,4}|~+|`+|[[\]]/g);
    signs += added;
    depth = Math.max(depth, levels);
    steps += added * signs + depth ** 2;
    cells += columns;
  }
  return depth <= nestingMax && steps <= stepsMax(source.length) && cells <= cellsMax(source.length);
}

/** Reports whether a parsed text is within the limits on nesting, and on the addresses that its references repeat. */
export function isShowable(root: Nodes, size: number): boolean {
  const lengths = new Map<string, number>();
  const references: string[] = [];
  const fits = (node: Nodes, depth: number): boolean => {
    if (node.type === 'definition' && !lengths.has(node.identifier)) lengths.set(node.identifier, lengthOf(node));
    if (node.type === 'linkReference' || node.type === 'imageReference') references.push(node.identifier);
    return depth <= nestingMax && (!('children' in node) || node.children.every((child) => fits(child, depth + 1)));
  };
  return fits(root, 0) && references.reduce((sum, name) => sum + (lengths.get(name) ?? 0), 0) <= repeatedMax(size);
}

const lengthOf = ({ url, title }: Definition) => url.length + (title?.length ?? 0);
