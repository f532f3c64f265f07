import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fields } from './areas/fields';

const known = readFileSync(join(import.meta.dirname, '../../../../backend/exchange/vocabulary/german.go'), 'utf8');
/** What no table can hold, or nobody brings in. */
const elsewhere = [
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
  ...['form', 'answers', 'task_after', 'approvals', 'votes', 'deciders', 'risk_answers', 'attendance'], // of the forms and votes of this organisation
  ...['seen_in', 'reported_at', 'unknown_codes', 'from_stock', 'devices', 'direction', 'lent_until', 'lent_by'], // of the stores of this organisation
  'incidents', // is counted, and no field
  'feedback', // entries with their answers, which no cell holds
];

it('an import knows the German name of every field that a table can have', () => {
  const missing = Object.entries(fields.de).filter(([name, label]) => {
    const words = new RegExp(`"${name}": +\`([^\`]*)\``).exec(known)?.[1]?.split(', ') ?? [];
    return !elsewhere.includes(name) && !words.includes(label);
  });
  expect(missing).toEqual([]);
});
