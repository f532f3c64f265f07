import { Button } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { FieldView, TicketView } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { isRepeatedClick } from '@/lib/clicks';
import { useTransitions } from '@/records/workflow/useTransitions';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';
import { toastError } from '@/state/toasts';
import { describeEdit, pushUndo, trackEdit } from '@/state/undo';
import { ButtonTooltip } from '@/ui/ButtonTooltip';
import { isWorkedOnElsewhere } from './redirect';

/**
 * A button (shortcut t) that assigns the ticket to the current user, hidden if it is already theirs or is closed, moved or merged. If two
 * people take it while disconnected, the edit that is committed first wins. Taking a new ticket also starts work on it. A new
 * ticket that is already theirs, as after an automatic assignment, is accepted instead.
 */
export function TakeButton({ ticket, field }: { ticket: TicketView; field: FieldView }) {
  const t = useText();
  const me = useMyself();
  const client = useQueryClient();
  const steps = useTransitions(ticket.id);
  const closed = ticket.status.phase === 'closed' || isWorkedOnElsewhere(ticket);
  const isAccepting = ticket.canAccept === true;
  const canTake = me !== null && (field.value !== me.id || isAccepting) && !closed;
  const label = isAccepting ? t.ticket.accept : t.ticket.assignToMe;
  const take = async () => {
    if (me === null) return;
    try {
      const expected = typeof field.value === 'string' && field.value !== '' ? field.value : null;
      await api.assignToMe(ticket.id, expected);
      const taken = await api.startWork(ticket.id);
      updateCachedRecord(client, taken);
      const mutations: Mutation[] = isAccepting ? [] : [{ op: 'claim', field: field.name, value: me.id, expected }];
      if (taken.status.key !== ticket.status.key)
        mutations.push({ op: 'transition', from: ticket.status.key, to: taken.status.key, with: {} });
      pushUndo({ action: 'take', done: [describeEdit(taken, mutations, ticket.fields)] });
    } catch (error) {
      toastError(error);
    }
  };
  const takeOnce = () => {
    steps.run(() => trackEdit(take()));
  };
  useShortcuts(canTake ? [{ keys: 't', label, group: 'ticket', run: takeOnce }] : []);
  if (!canTake) return null;
  return (
    <ButtonTooltip label={isAccepting ? t.ticket.acceptHint : t.ticket.assignToMeHint}>
      <Button
        variant="light"
        size="compact-xs"
        style={{ alignSelf: 'flex-start', marginLeft: 'var(--hf-property-label)', marginBottom: 4 }}
        onClick={(click) => {
          if (!isRepeatedClick(click)) takeOnce();
        }}
      >
        {label}
      </Button>
    </ButtonTooltip>
  );
}
