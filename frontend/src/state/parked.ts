import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Parked } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { isTicketKind } from '@/bridge/ticketKinds';
import { newId } from '@/lib/ids';
import { useText } from './language';
import { toast, toastError } from './toasts';

export const isTicket = (parked: Parked): boolean => isTicketKind(parked.record.kind);

/** Refused as they are, whoever tries again and whenever. */
const never: ReadonlySet<string> = new Set([
  'poison',
  'round_closed',
  'misfit',
  'exists',
  'wrong_space',
  'unknown_record',
  'not_a_move',
  'not_system',
  'nothing_to_remove',
]);
/** What somebody else may make in their own name: the device was shut out, or its person is inactive or had no role for it. */
const byAnother: ReadonlySet<string> = new Set([
  'device_revoked',
  'device_compromised',
  'person_inactive',
  'unknown_device',
  'not_author',
  'forbidden',
  'role_missing',
]);
/** What goes through as soon as the nodes can do it, or somebody has seen what changed. */
const later: ReadonlySet<string> = new Set(['newer', 'unknown_kind', 'unreadable', 'judged_changed']);

export interface ParkedWays {
  /** what helps most: making it again, looking at how the record is now, or nothing but knowing of it */
  first: 'again' | 'look' | 'dismiss';
  /** null where it would be refused again for certain */
  again: 'again' | 'takeOver' | null;
}

/** What can be done with a change that was refused for a reason. */
export function waysOf(code: string): ParkedWays {
  if (never.has(code)) return { first: 'dismiss', again: null };
  if (byAnother.has(code)) return { first: code === 'device_compromised' ? 'dismiss' : 'again', again: 'takeOver' };
  return { first: later.has(code) ? 'again' : 'look', again: 'again' };
}

interface ParkedActions {
  /** makes the change anew, against the record as it is now */
  again: () => void;
  /** puts all that was typed into a note of the ticket, and settles the change */
  keepNote: () => void;
  busy: boolean;
}

/** What can be done with a change that could not be applied, besides looking at it. */
export function useParkedActions(parked: Parked): ParkedActions {
  const t = useText();
  const client = useQueryClient();
  const [busy, setBusy] = useState(false);
  const { id } = parked.record;
  const run = (step: () => Promise<unknown>, done: string) => {
    setBusy(true);
    step()
      .then(() => {
        toast({ tone: 'good', sentence: done });
        for (const queryKey of [keys.record(id), keys.allConflicts, keys.syncAll, keys.tickets])
          void client.invalidateQueries({ queryKey });
      }, toastError)
      .finally(() => {
        setBusy(false);
      });
  };
  const keep = async () => {
    await api.note(id, { text: parked.texts.map((one) => one.text).join('\n\n'), item: newId() });
    await api.change(id, { action: 'settle', changes: [{ op: 'settle', edit: parked.edit }] });
  };
  return {
    again: () => {
      run(() => api.retryParked(parked.edit), t.waiting.againDone);
    },
    keepNote: () => {
      run(keep, t.waiting.kept);
    },
    busy,
  };
}
