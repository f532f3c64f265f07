import { expect, it } from 'vitest';
import { newEntryPath } from './newEntry';
import { topics } from './topicList';

it.each([
  ['forms', 'Büro & Möbel!', [], 'forms/buro-mobel.yaml'],
  ['forms', 'Laptop', ['forms/laptop.yaml', 'forms/laptop-2.yaml'], 'forms/laptop-3.yaml'],
  ['forms', '新員工', [], 'forms/entry.yaml'],
  ['workflows', 'problem', [], 'workflows/kinds/problem.yaml'],
  ['sla', 'Gold', [], 'sla/gold.yaml'],
])('a new entry of %s named %s gets an unused path', (id, name, taken, path) => {
  const paths = topics.filter((topic) => topic.id === id).map((topic) => newEntryPath(topic, name, taken));
  expect(paths).toEqual([path]);
});
