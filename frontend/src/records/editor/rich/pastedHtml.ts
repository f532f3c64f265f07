import { cellsMax } from './budget';
import { spellOutFormatting } from './pastedAsText';

/** Word and Outlook copy a list as paragraphs that carry their level in a style, and their bullet or number as text. */
function restoreWordLists(body: HTMLElement): void {
  let open: HTMLElement[] = [];
  for (const paragraph of body.querySelectorAll('p[style*="mso-list"]')) {
    const level = Number(/mso-list:\s*l\d+\s+level(\d)/.exec(paragraph.getAttribute('style') ?? '')?.[1] ?? 0);
    if (level === 0) continue;
    const marker = paragraph.querySelector('[style*="mso-list"][style*="Ignore"]');
    const number = /^\(?(\w+(?:\.\w+)+|\w+(?=[.)]))/.exec(marker?.textContent.trim() ?? '')?.[1];
    const tag = number === undefined ? 'ul' : 'ol';
    marker?.remove();
    open = paragraph.previousElementSibling === open[0] ? open.slice(0, level) : [];
    if (open.length === level && (open.at(-1)?.localName !== tag || /^1[.)]$/.test(marker?.textContent.trim() ?? '')))
      open.pop();
    if (open.length < level) {
      const list = body.ownerDocument.createElement(tag);
      if (open.length === 0) paragraph.before(list);
      else open.at(-1)?.lastElementChild?.append(list);
      open.push(list);
    }
    const item = body.ownerDocument.createElement('li');
    if (/\D/.test(number ?? '')) item.dataset['marker'] = marker?.textContent.trim();
    else if (number !== undefined) item.value = Number(number);
    open.at(-1)?.appendChild(item).append(paragraph);
  }
}

const cellsOf = (table: HTMLTableElement) => [...table.rows].flatMap((row) => Array.from(row.cells));

function unwrapTable(table: HTMLTableElement): void {
  for (const cell of cellsOf(table)) {
    const block = table.ownerDocument.createElement('div');
    block.append(...cell.childNodes);
    table.before(block);
  }
  table.remove();
}

/** Emails use tables for their layout, and a spreadsheet copies even one cell as a table. */
function unwrapLayoutTables(body: HTMLElement): void {
  for (const table of body.querySelectorAll('table')) {
    if (cellsOf(table).length > 1 && !table.matches('[role=presentation]') && table.querySelector('table') === null)
      continue;
    unwrapTable(table);
  }
}

/** The editor fills every row up to the widest, so a few merged cells could stand for millions. */
function unwrapOversizedTables(body: HTMLElement, size: number): void {
  const span = (cell: Element, name: string) => Math.max(Number(cell.getAttribute(name)) || 1, 1);
  let cells = 0;
  for (const table of body.querySelectorAll('table')) {
    let [width, covered] = [0, 0];
    for (const row of table.rows) {
      const own = Array.from(row.cells);
      width = Math.max(
        width,
        own.reduce((sum, cell) => sum + span(cell, 'colspan'), 0),
      );
      covered += own.reduce((sum, cell) => sum + span(cell, 'colspan') * span(cell, 'rowspan'), 0);
    }
    cells += Math.max(width * table.rows.length, covered);
    if (cells > cellsMax(size)) unwrapTable(table);
  }
}

/** Parses HTML from the clipboard, without running or fetching anything, and repairs what office programs do to it. */
export function readPastedHtml(html: string): HTMLElement {
  const hasBareRows = /<tr[\s>]/i.test(html) && !/<table[\s>]/i.test(html);
  const { body } = new DOMParser().parseFromString(hasBareRows ? `<table>${html}</table>` : html, 'text/html');
  unwrapOversizedTables(body, html.length);
  if (body.querySelector('[data-pm-slice]') !== null) return body;
  restoreWordLists(body);
  unwrapLayoutTables(body);
  spellOutFormatting(body);
  for (const paragraph of body.querySelectorAll('p'))
    if (paragraph.textContent.trim() === '' && paragraph.querySelector('img') === null) paragraph.remove();
  return body;
}

const formatted =
  '[data-pm-slice], [data-spelled-out], a[href], li, table, img, b, strong, i, em, s, del, code, blockquote, h1, h2, h3, h4, h5, h6';

/** Reports whether HTML has anything that its plain text lacks. If not, the plain text is better, because it has the exact spaces. */
export const hasFormatting = (body: HTMLElement): boolean => body.querySelector(formatted) !== null;
