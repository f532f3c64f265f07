import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { ParkedEdit } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { isTicketKind } from '@/bridge/ticketKinds';
import { newId } from '@/lib/ids';
import { useText } from './language';
import { toast, toastError } from './toasts';

export const isTicket = (parked: ParkedEdit): boolean => isTicketKind(parked.record.kind);

/** Reasons for which a retry always fails. */
const permanentReasons: ReadonlySet<string> = new Set([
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
/** Reasons that concern the author, such as a revoked device or a missing role. Another user can resubmit the edit. */
const authorReasons: ReadonlySet<string> = new Set([
  'device_revoked',
  'device_compromised',
  'person_inactive',
  'unknown_device',
  'not_author',
  'forbidden',
  'role_missing',
]);
/** Reasons that pass once the nodes are upgraded, or once somebody has reviewed what changed. */
const temporaryReasons: ReadonlySet<string> = new Set(['newer', 'unknown_kind', 'unreadable', 'judged_changed']);

export interface ParkedOptions {
  /** The recommended action: retry, open the record, or dismiss. */
  recommended: 'again' | 'look' | 'dismiss';
  /** How the edit can be retried; null when a retry is certain to fail. */
  retry: 'again' | 'takeOver' | null;
}

/** Returns the actions to offer for an edit that was parked with this reason code. */
export function optionsForReason(code: string): ParkedOptions {
  if (permanentReasons.has(code)) return { recommended: 'dismiss', retry: null };
  if (authorReasons.has(code))
    return { recommended: code === 'device_compromised' ? 'dismiss' : 'again', retry: 'takeOver' };
  return { recommended: temporaryReasons.has(code) ? 'again' : 'look', retry: 'again' };
}

interface ParkedActions {
  /** Retries the edit against the record's current state. */
  retry: () => void;
  /** Saves the edit's text as a note on the ticket, and dismisses the edit. */
  saveAsNote: () => void;
  busy: boolean;
}

/** Returns functions that retry a parked edit, or save its text as a note and dismiss it. Each shows its result as a toast. */
export function useParkedActions(parked: ParkedEdit): ParkedActions {
  const t = useText();
  const client = useQueryClient();
  const [busy, setBusy] = useState(false);
  const { id } = parked.record;
  const run = (step: () => Promise<unknown>, done: string) => {
    setBusy(true);
    step()
      .then(() => {
        toast({ tone: 'good', message: done });
        for (const queryKey of [keys.record(id), keys.allConflicts, keys.syncAll, keys.tickets])
          void client.invalidateQueries({ queryKey });
      }, toastError)
      .finally(() => {
        setBusy(false);
      });
  };
  const addNote = async () => {
    await api.note(id, { text: parked.texts.map((one) => one.text).join('\n\n'), item: newId() });
    await api.edit(id, { action: 'settle', changes: [{ op: 'settle', edit: parked.edit }] });
  };
  return {
    retry: () => {
      run(() => api.retryParked(parked.edit), t.pendingEdits.resubmitted);
    },
    saveAsNote: () => {
      run(addNote, t.pendingEdits.savedAsNote);
    },
    busy,
  };
}
