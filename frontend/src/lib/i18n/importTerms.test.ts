import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fields } from './areas/fields';

const known = readFileSync(join(import.meta.dirname, '../../../../backend/exchange/vocabulary/german.go'), 'utf8');
/** Fields that a spreadsheet cannot hold or that nobody imports. */
const notImported = [
  ...[
    'work',
    'attachments',
    'phases',
    'breaches',
    'reminders',
    'automation',
    'terms',
    'moved_to',
    'moved_as',
    'moved_from',
    'role',
    'key',
    'revoked',
  ],
  ...['shut_out', 'wipe', 'copied', 'clock_off', 'runs', 'device', 'archived'],
  ...['form', 'answers', 'task_after', 'approvals', 'votes', 'deciders', 'risk_answers', 'attendance'], // specific to this organisation's forms and votes
  ...['seen_in', 'reported_at', 'unknown_codes', 'from_stock', 'devices', 'direction', 'lent_until', 'lent_by'], // specific to this organisation's stock
  'incidents', // a count, not a field
  'feedback', // structured entries that do not fit in a cell
];

it('an import knows the German name of every field that a table can have', () => {
  const missing = Object.entries(fields.de).filter(([name, label]) => {
    const words = new RegExp(`"${name}": +\`([^\`]*)\``).exec(known)?.[1]?.split(', ') ?? [];
    return !notImported.includes(name) && !words.includes(label);
  });
  expect(missing).toEqual([]);
});
