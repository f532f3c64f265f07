import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { textsIn } from '.';

it('says in German what each file of the configuration may contain', () => {
  const shapes = readFileSync('../backend/engine/config/shapes.go', 'utf8');
  const sentences = [...shapes.matchAll(/^\t\t\{file\w+, "([^"]+)"/gm)].map((found) => found[1] ?? '');
  expect(sentences.length).toBeGreaterThan(15);
  for (const sentence of sentences) expect(textsIn('de').errors.said('', sentence), sentence).not.toBe(sentence);
});
