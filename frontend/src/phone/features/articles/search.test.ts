import { expect, test } from 'vitest';
import { searchArticles } from './search';

const articles = [
  { title: 'Printer', number: 'KB-7', html: '<p>Der <strong>Lüfter</strong> braucht kein VPN.</p>' },
  { title: 'VPN' },
];

test.each([
  ['vpn', ['VPN', 'Printer']],
  [' lufter PRINT ', ['Printer']],
  ['kb-7', ['Printer']],
  ['strong', []],
])('%j finds %j', (typed, titles) => {
  expect(searchArticles(articles, typed).map(({ title }) => title)).toEqual(titles);
});
