import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const repoRoot = join(import.meta.dirname, '../../../..');

function filesIn(folder: string, named: RegExp): string[] {
  return readdirSync(join(repoRoot, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => named.test(name) && !/[._]test\./.test(name))
    .map((name) => readFileSync(join(repoRoot, folder, name), 'utf8'));
}

it('the manual uses the same button and screen names as the app', () => {
  const program = [...filesIn('build/locales', /\.json$/), ...filesIn('backend', /\.go$/)].join('\n');
  const names = filesIn('build/docs/manual', /\.md$/).flatMap((page) =>
    [...page.matchAll(/\*([^*\n]+)\*/g)].map((found) => found[1] ?? ''),
  );
  expect(names.length).toBeGreaterThan(100);
  expect(names.filter((name) => !program.includes(`'${name}'`) && !program.includes(`"${name}"`))).toEqual([]);
});
