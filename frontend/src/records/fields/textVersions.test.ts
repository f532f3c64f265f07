import { expect, it } from 'vitest';
import type { HistoryEntry } from '@/bridge/api.gen';
import { versionsOf } from './textVersions';

const row = (part: Partial<HistoryEntry>): HistoryEntry => ({
  from: null,
  to: null,
  edit: '1',
  commit: null,
  at: '2026-04-03T14:05:00Z',
  by: { id: 'ana', kind: 'person', title: 'Ana' },
  device: { id: '', name: '' },
  action: 'edit',
  result: 'applied',
  ...part,
});

it('returns all versions of a text, newest first', () => {
  const rows = [
    row({ edit: '1', field: 'body', to: 'One' }),
    row({ edit: '2', field: 'title', to: 'Another field' }),
    row({ edit: '3', field: 'body', to: 'Never took effect', result: 'parked' }),
    row({ edit: '4', field: 'body', to: null }),
    row({ edit: '5', field: 'body', to: 'Two', at: '2026-04-04T08:00:00Z', by: null }),
  ];
  expect(versionsOf(rows, 'body')).toEqual([
    { edit: '5', at: '2026-04-04T08:00:00Z', by: '', text: 'Two' },
    { edit: '1', at: '2026-04-03T14:05:00Z', by: 'Ana', text: 'One' },
  ]);
});
