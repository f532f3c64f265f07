import { expect, it } from 'vitest';
import type { AttentionView } from '@/bridge/api.gen';
import { textsIn } from '@/lib/i18n';
import { handoverLines } from './handoverLines';

it('gives the date since which a ticket is overdue, and counts further overdue tickets', () => {
  const tickets = [{ number: 'INC-1', title: 'VPN', due: '2025-01-02T07:30:00' } as AttentionView];
  expect(handoverLines(textsIn('de'), 'de', { tickets, moreComing: 0, moreOverdue: 1200 }, new Date(2026, 0))).toBe(
    '- INC-1 VPN (überfällig seit 02.01.2025, 07:30)\n- und 1.200 weitere überfällig\n',
  );
});
