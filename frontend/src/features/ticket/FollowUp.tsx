import { Button } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useRef } from 'react';
import { api } from '@/bridge/api';
import type { FieldValue, TicketView } from '@/bridge/api.gen';
import { get } from '@/bridge/http';
import { newId } from '@/lib/ids';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';
import { toastError } from '@/state/toasts';
import { useRecordPath } from '@/records/kinds';
import { isCopy } from './redirect';

/** The fields copied to a follow-up ticket. They describe the issue and who is affected, not how it was handled. */
const copiedFields = [
  'title',
  'restricted_to',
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

/** Marks the work that has to be carried over to the other tool. Follow-ups by email get the same tag. */
const followUpOfCopyTag = 'follow-up-of-copy';

/** Reports whether a value is anything but null, empty text or an empty list. */
const isFilled = (value: FieldValue): boolean =>
  value !== null && value !== '' && !(Array.isArray(value) && value.length === 0);

/**
 * A button, shown only on a closed ticket or a read-only copy, that creates a follow-up ticket and opens it. The new ticket links to the
 * old one and copies the fields that describe the issue and its requester.
 */
export function FollowUp({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const canFollowUp = useMay('ticket.create') && (ticket.status.phase === 'closed' || isCopy(ticket));
  // Generated once, so that a second click or a retry creates no duplicate.
  const id = useRef(newId());
  const createFollowUp = async () => {
    try {
      const fields = Object.fromEntries(
        ticket.fields
          .filter((field) => copiedFields.includes(field.name) && isFilled(field.value))
          .map((field) => [field.name, field.value]),
      );
      if (isCopy(ticket)) {
        fields['tags'] = [followUpOfCopyTag]; // the copy's own tags would mark the new ticket as a copy
        Object.assign(fields, (await get('/records/{id}/copy', { path: { id: ticket.id } })).followUp);
        fields['channel'] ??= 'self_service'; // a new ticket needs both, unlike an imported one
        if (fields['caller'] === undefined) fields['caller_name'] ??= '?';
      }
      const created = await api.create(ticket.kind, { id: id.current, site: ticket.site, fields });
      await api.link(created.id, { as: 'follows_up', to: ticket.id });
      updateCachedRecord(client, created);
      id.current = newId();
      await navigate({ to: pathOf(created) });
    } catch (error) {
      toastError(error);
    }
  };
  useShortcuts(
    canFollowUp ? [{ keys: '', label: t.ticket.followUp, group: 'ticket', run: () => void createFollowUp() }] : [],
  );
  if (!canFollowUp) return null;
  return (
    <Button size="compact-sm" variant="default" onClick={() => void createFollowUp()}>
      {t.ticket.followUp}
    </Button>
  );
}
