import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { textsIn } from '.';

/** Returns the first capture group of every match in the given Go files. */
function findAll(files: string[], pattern: RegExp): string[] {
  return files.flatMap((file) => [...readFileSync(file, 'utf8').matchAll(pattern)].map((found) => found[1] ?? ''));
}

it('translates the description of each configuration file into German', () => {
  const ofEngine = findAll(['../backend/engine/config/shapes.go'], /^\t\t\{\w+, "([^"]+)"/gm);
  const sections = readdirSync('../backend/itsm', { recursive: true, encoding: 'utf8' })
    .filter((file) => /config[\\/]\w+\.go$/.test(file))
    .map((file) => `../backend/itsm/${file}`);
  const ofAreas = findAll(sections, /^\t+Means: +"([^"]+)"/gm);
  expect(ofEngine.length).toBeGreaterThan(15);
  expect(ofAreas.length).toBeGreaterThan(8);
  for (const sentence of [...ofEngine, ...ofAreas])
    expect(textsIn('de').errors.said('', sentence), sentence).not.toBe(sentence);
});
