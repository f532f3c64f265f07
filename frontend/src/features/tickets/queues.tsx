import { type Icon, IconAlarm, IconUserQuestion, IconUsersGroup } from '@tabler/icons-react';
import type { Message } from '@/lib/i18n';
import { ticketKinds } from '@/bridge/ticketKinds';
import type { BuiltInView } from '@/lib/recordQuery';
import type { NavEntry } from '@/records/feature';
import { ListCount } from '@/records/list/ListCount';

/** Returns the sidebar entry for a built-in view of the ticket list, with its live count. */
function queue(view: BuiltInView, label: Message, icon: Icon): NavEntry {
  return {
    to: '/tickets',
    search: { view },
    label,
    icon,
    group: 'serviceDesk',
    usedWith: ['ticket.edit'],
    badge: () => <ListCount kinds={ticketKinds} request={{ view }} />,
  };
}

export const queues = [
  queue('unassigned', (t) => t.tickets.unassigned, IconUserQuestion),
  queue('team', (t) => t.tickets.myTeam, IconUsersGroup),
  queue('overdue', (t) => t.tickets.late, IconAlarm),
];
