import { expect, it } from 'vitest';
import { type Format, formatEdit } from './formatting';

const picture = '![a b](draft:00000000-0000-0000-0000-000000000001)';

// The selection is between « and ».
it.each<[Format, string, string]>([
  ['bold', '«»', '**«»**'],
  ['bold', '**«»**', '«»'],
  ['bold', 'a« word »b', 'a **«word»** b'],
  ['bold', 'a **«word»**', 'a «word»'],
  ['bold', 'a wo«»rd', 'a **wo«»rd**'],
  ['bold', 'a **wo«»rd**', 'a wo«»rd'],
  ['bold', `${picture}«»`, `${picture}**«»**`],
  ['italic', '«_word_»', '«word»'],
  ['code', 'run «ls»', 'run `«ls»`'],
  ['code', 'o«ne\ntw»o', '```\n«one\ntwo»\n```'],
  ['code', '```\n«one\ntwo»\n```', '«one\ntwo»'],
  ['link', 'see «this»', 'see [this](«url»)'],
  ['link', 'https://example.org«»', '[«»](https://example.org)'],
  ['link', 'see [these words](«url»)', 'see «these words»'],
  ['link', '[«»](url)', '«»'],
  ['link', '[«»](https://example.org/a_(b))', '«https://example.org/a_(b)»'],
  ['link', '«[a](x) and [b](y)»', '«a and b»'],
  ['link', '[a](x) «b»', '[a](x) [b](«url»)'],
  ['link', `«${picture}»`, `[${picture}](«url»)`],
  ['link', `[${picture}](«url»)`, `«${picture}»`],
  ['heading', '# Two wo«»rds', '## Two words«»'],
  ['quote', 'a\nb«»\nc', 'a\n\n> b«»\n\nc'],
  ['bullets', '«»\n', '- «»\n'],
  ['bullets', '- a\nb«»', '- a\n- b«»'],
  ['bullets', '«- a\n- b\n»c', '«a\nb»\nc'],
  ['numbers', '- «a\n- b»', '«1. a\n2. b»'],
])('%s turns %j into %j', (format, before, want) => {
  const text = before.replace(/[«»]/g, '');
  const edit = formatEdit(format, text, { from: before.indexOf('«'), to: before.indexOf('»') - 1 });
  const after = text.slice(0, edit.from) + edit.insert + text.slice(edit.to);
  const { from, to } = edit.selection ?? {};
  expect(`${after.slice(0, from)}«${after.slice(from, to)}»${after.slice(to)}`).toBe(want);
});
