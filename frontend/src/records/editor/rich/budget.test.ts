import { getSchema } from '@tiptap/core';
import { Transform } from '@tiptap/pm/transform';
import { expect, it } from 'vitest';
import { extensions } from './extensions';
import { MarkdownSource } from './MarkdownSource';
import { readPastedHtml } from './pastedHtml';

const schema = getSchema(extensions);

it.each([
  ['a wide table with short rows', `${'|a'.repeat(1500)}|\n${'|-'.repeat(1500)}|\n${'|b|\n'.repeat(4000)}`],
  ['a long reference used many times', `[a]: /${'x'.repeat(50_000)}\n\n${'[a]\n\n'.repeat(200)}`],
  ['nested quotes', `${'>'.repeat(20_000)} a`],
  ['nested lists', `${'- '.repeat(20_000)}a`],
  ['nested emphasis', `${'*'.repeat(1000)}a${'*'.repeat(1000)}`],
  ['unmatched signs', '*a_ '.repeat(20_000)],
])('opens %s as plain text, and keeps all of it', (_, markdown) => {
  const source = new MarkdownSource(schema, markdown);
  expect(source.doc.children.map(({ type, textContent }) => [type.name, textContent])).toEqual([
    ['codeBlock', markdown],
  ]);
  expect(source.write(source.doc)).toBe(markdown);
  const edited = source.write(new Transform(source.doc).insert(1, schema.text('Hi ')).doc);
  expect(new MarkdownSource(schema, edited).doc.textContent).toBe(`Hi ${markdown}`);
});

it('opens a long manual with its formatting', () => {
  const chapter =
    '## Step\n\nOpen **Settings** and [the page][p].\n\n- a_b\n  - `c`\n\n| a | b |\n| - | - |\n| 1 |\n\n';
  const { doc } = new MarkdownSource(schema, `${chapter.repeat(50)}[p]: https://example.org/page`);
  expect(doc.children.filter(({ type }) => type.name === 'table')).toHaveLength(50);
});

it('pastes a table whose merged cells would cover too much as its texts', () => {
  const body = readPastedHtml(`<table><tr>${'<td colspan=1000>a'.repeat(50)}${'<tr><td>b'.repeat(50)}</table>`);
  expect(body.querySelector('table')).toBeNull();
  expect(body.textContent).toBe('a'.repeat(50) + 'b'.repeat(50));
});
