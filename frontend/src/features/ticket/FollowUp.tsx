import { Button } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useRef } from 'react';
import { api } from '@/bridge/api';
import type { FieldValue, TicketView } from '@/bridge/api.gen';
import { newId } from '@/lib/ids';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';
import { toastError } from '@/state/toasts';
import { usePathOf } from '@/records/kinds';

/** What a follow-up has from the ticket before it: what it is about and whom it concerns, not how it was dealt with. */
const carried = [
  'title',
  'description',
  'caller',
  'caller_name',
  'channel',
  'service',
  'category',
  'subcategory',
  'impact',
  'urgency',
  'location',
  'team',
  'tags',
];

const isFilled = (value: FieldValue): boolean =>
  value !== null && value !== '' && !(Array.isArray(value) && value.length === 0);

/** What is closed stays closed: the way on is a new ticket, filled from the old one and linked with it. */
export function FollowUp({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = usePathOf();
  const offered = useMay('ticket.create') && ticket.status.phase === 'closed';
  // Made once, so that a second click, or trying again after an error, makes no second ticket.
  const id = useRef(newId());
  const make = async () => {
    try {
      const fields = Object.fromEntries(
        ticket.fields
          .filter((field) => carried.includes(field.name) && isFilled(field.value))
          .map((field) => [field.name, field.value]),
      );
      const made = await api.create(ticket.kind, { id: id.current, site: ticket.site, fields });
      await api.link(made.id, { as: 'follows_up', to: ticket.id });
      updateCachedRecord(client, made);
      id.current = newId();
      await navigate({ to: pathOf(made) });
    } catch (error) {
      toastError(error);
    }
  };
  useShortcuts(offered ? [{ keys: '', label: t.ticket.followUp, group: 'ticket', run: () => void make() }] : []);
  if (!offered) return null;
  return (
    <Button size="compact-sm" variant="default" onClick={() => void make()}>
      {t.ticket.followUp}
    </Button>
  );
}
