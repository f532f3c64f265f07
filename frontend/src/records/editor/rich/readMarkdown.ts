import type { Mark, Node, Schema } from '@tiptap/pm/model';
import type { Definition, Nodes, PhrasingContent, Root, RootContent, Table } from 'mdast';
import { type Extension, fromMarkdown } from 'mdast-util-from-markdown';
import { gfmStrikethroughFromMarkdown } from 'mdast-util-gfm-strikethrough';
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table';
import { gfmTaskListItemFromMarkdown } from 'mdast-util-gfm-task-list-item';
import { gfmStrikethrough } from 'micromark-extension-gfm-strikethrough';
import { gfmTable } from 'micromark-extension-gfm-table';
import { gfmTaskListItem } from 'micromark-extension-gfm-task-list-item';
import { noBreakSpace } from '@/lib/literalText';
import { isParsable, isShowable } from './budget';

/** Keeps both backslashes of \\server\share. */
const networkPaths = (source: string): Extension => ({
  exit: {
    characterEscape({ start: { offset } }) {
      if (source[offset - 1] === '\\' || !/^\\\\[\p{L}\d]/u.test(source.slice(offset, offset + 4))) return;
      const parent = this.stack.at(-1);
      const text = parent !== undefined && 'children' in parent ? parent.children.at(-1) : undefined;
      if (text?.type === 'text') text.value += '\\';
    },
  },
});

/** Reads `<br>`, `<br/>` and `<br />` as the only HTML. They are line breaks in a table cell, and text elsewhere. */
const breakTags: ReturnType<typeof gfmTable> = {
  text: {
    ['<'.charCodeAt(0)]: {
      tokenize(effects, ok, nok) {
        let tag = '';
        const next: typeof ok = (code) => {
          tag += String.fromCharCode(code ?? 0);
          if (!/^<(?:b(?:r *\/?>?)?)?$/i.test(tag)) return nok(code);
          effects.consume(code);
          if (!tag.endsWith('>')) return next;
          effects.exit('htmlTextData');
          effects.exit('htmlText');
          return ok;
        };
        return (code) => {
          effects.enter('htmlText');
          effects.enter('htmlTextData');
          return next(code);
        };
      },
    },
  },
};

/** Parses the dialect of backend/format/markdown: GitHub's, with HTML as text and with network paths. */
function parse(source: string): Root {
  // The parser would not count a byte order mark in its positions.
  return fromMarkdown(source.replace(/^\ufeff/, ' '), {
    extensions: [
      gfmTable(),
      gfmStrikethrough(),
      gfmTaskListItem(),
      breakTags,
      { disable: { null: ['htmlFlow', 'htmlText'] } },
    ],
    mdastExtensions: [
      gfmTableFromMarkdown(),
      gfmStrikethroughFromMarkdown(),
      gfmTaskListItemFromMarkdown(),
      networkPaths(source),
    ],
  });
}

function definitionsIn(node: Nodes): Definition[] {
  if (node.type === 'definition') return [node];
  return 'children' in node ? node.children.flatMap(definitionsIn) : [];
}

interface Context {
  schema: Schema;
  source: string;
  definitions: Definition[];
  isInCell?: true;
}

const rangeOf = ({ position }: Nodes) => [position?.start.offset ?? 0, position?.end.offset ?? 0] as const;

const asSpaces = ({ length }: string) => ' '.repeat(length);

/** Returns the spaces and tabs that end at a position. */
export function blanksBefore(text: string, end: number): string {
  let start = end;
  while (/[ \t]/.test(text.charAt(start - 1))) start--;
  return text.slice(start, end);
}

/** Returns the text of a node with the spaces that the parser has dropped before its newlines. */
function withTrailingBlanks(source: string, node: Nodes, text: string): string {
  const [from, to] = rangeOf(node);
  const blanks = Array.from(source.slice(from, to).matchAll(/\r\n?|\n/g), ({ index }) =>
    blanksBefore(source, from + index),
  );
  return text.replace(/\r\n?|\n/g, (newline) => (blanks.shift() ?? '') + newline);
}

const markNames = { strong: 'bold', emphasis: 'italic', delete: 'strike' };

function inline(context: Context, node: PhrasingContent, marks: readonly Mark[]): Node[] {
  const { schema, definitions } = context;
  // The editor's code excludes other marks, but Markdown can have it in a link.
  const adding = (mark: Mark) => [...mark.type.removeFromSet(marks), mark];
  if (node.type === 'inlineCode') return [schema.text(node.value.replace(/\r?\n/g, ' '), adding(schema.mark('code')))];
  if (node.type === 'strong' || node.type === 'emphasis' || node.type === 'delete')
    return node.children.flatMap((child) => inline(context, child, adding(schema.mark(markNames[node.type]))));
  if (node.type === 'html' && context.isInCell) return [schema.node('hardBreak')];
  if ('value' in node || node.type === 'break')
    return (
      withTrailingBlanks(context.source, node, 'value' in node ? node.value : '\n').match(/\r\n?|\n|[^\r\n]+/g) ?? []
    ).map((part) => (/^[\r\n]/.test(part) ? schema.node('hardBreak') : schema.text(part, marks)));
  const { url = '', title = null } =
    ('url' in node ? node : definitions.find(({ identifier }) => identifier === node.identifier)) ?? {};
  if ('children' in node)
    return node.children.flatMap((child) => inline(context, child, adding(schema.mark('link', { href: url, title }))));
  return [schema.node('picture', { source: url, title, alt: 'alt' in node ? node.alt : '' }, undefined, marks)];
}

/** Returns the content of a paragraph, heading or cell, with ordinary spaces as indentation. */
function lines(context: Context, children: PhrasingContent[]): Node[] {
  const nodes = children.flatMap((child) => inline(context, child, []));
  const isEdge = (i: number) => (nodes[i]?.type.name ?? 'hardBreak') === 'hardBreak';
  return nodes.flatMap((node, i) => {
    if (node.text === undefined || !isEdge(i - 1)) return node;
    if (node.text === noBreakSpace && isEdge(i + 1)) return [];
    return context.schema.text(node.text.replace(/^\u00a0+/, asSpaces), node.marks);
  });
}

function table(context: Context, { align, children }: Table): Node {
  const { schema } = context;
  const rows = children.map((row, y) => {
    const cells = (align ?? []).map((side, x) => {
      const paragraph = schema.node(
        'paragraph',
        null,
        lines({ ...context, isInCell: true }, row.children[x]?.children ?? []),
      );
      return schema.node(y === 0 ? 'tableHeader' : 'tableCell', { align: side }, paragraph);
    });
    return schema.node('tableRow', null, cells);
  });
  return schema.node('table', null, rows);
}

function block(context: Context, node: RootContent): Node {
  const { schema, source } = context;
  const blocks = (children: RootContent[]) => children.map((child) => block(context, child));
  if (node.type === 'paragraph') {
    const [, end] = rangeOf(node);
    const blanks = end < source.length ? blanksBefore(source, end) : '';
    return schema.node('paragraph', null, [
      ...lines(context, node.children),
      ...(blanks === '' ? [] : [schema.text(blanks)]),
    ]);
  }
  if (node.type === 'heading') return schema.node('heading', { level: node.depth }, lines(context, node.children));
  if (node.type === 'thematicBreak') return schema.node('horizontalRule');
  if (node.type === 'table') return table(context, node);
  if (node.type === 'code')
    return schema.node(
      'codeBlock',
      { language: node.lang },
      node.value === '' ? [] : schema.text(node.value.replace(/\r\n?/g, '\n')),
    );
  if (node.type === 'blockquote')
    return schema.node(
      'blockquote',
      null,
      node.children.length === 0 ? schema.node('paragraph') : blocks(node.children),
    );
  if (node.type === 'list') {
    const attrs = { start: node.start, loose: node.spread };
    return schema.node(node.ordered === true ? 'orderedList' : 'bulletList', attrs, blocks(node.children));
  }
  if (node.type === 'listItem') {
    const opening = node.children[0]?.type === 'paragraph' ? [] : [schema.node('paragraph')];
    return schema.node('listItem', { checked: node.checked }, [...opening, ...blocks(node.children)]);
  }
  return schema.node('definition', { source: source.slice(...rangeOf(node)) });
}

/** A top-level block, and the range of its Markdown in UTF-16 code units. */
export interface SourceBlock {
  node: Node;
  from: number;
  to: number;
}

/** Converts Markdown to the editor's blocks. A text beyond the budget becomes one code block, as the server shows it. */
export function readMarkdown(schema: Schema, source: string): SourceBlock[] {
  const root = isParsable(source) ? parse(source) : undefined;
  if (root === undefined || !isShowable(root, source.length))
    return [
      { node: schema.node('codeBlock', null, schema.text(source.replace(/\r\n?/g, '\n'))), from: 0, to: source.length },
    ];
  const context = { schema, source, definitions: definitionsIn(root) };
  let end = 0;
  return root.children.map((child) => {
    const [start, to] = rangeOf(child);
    // The indentation of the first line decides what the following lines belong to.
    const from = Math.max(end, source.lastIndexOf('\n', start) + 1);
    end = to;
    return { node: block(context, child), from, to };
  });
}
