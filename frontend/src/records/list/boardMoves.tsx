import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { FieldValue, KindDetail, RecordDetail, Step } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { mutationsFor } from '@/state/mutations';
import { saveEdit, useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { asksFirst, TransitionForm } from '@/records/workflow/TransitionForm';

/** Whether a record may go to a column, and otherwise why not. */
export type Way = { allowed: true; step?: Step } | { allowed: false; why: string };

const nothing = '-';

/** Where a record may go on a board by a field: along the steps of its life cycle, or wherever the field may be changed. */
export function wayTo(t: Catalogue, record: RecordDetail, field: string, key: string): Way {
  const state = record.fields.find((one) => one.name === field);
  if (state === undefined) return { allowed: false, why: t.records.boardNoWay };
  if (state.rule === 'state') {
    const step = record.next.find((one) => one.to === key);
    if (step === undefined) return { allowed: false, why: t.records.boardNoWay };
    return step.allowed ? { allowed: true, step } : { allowed: false, why: t.errors.said('', step.reason ?? '') };
  }
  return state.readOnly === true ? { allowed: false, why: t.records.calendarFixed } : { allowed: true };
}

interface AskedStep {
  record: RecordDetail;
  from: string;
  step: Step;
}

export interface Moves {
  /** Moves a record to a column: asks for what the step requires, and says why where there is no way. */
  put: (record: RecordDetail, column: { key: string; label: string }) => Promise<void>;
  /** the form of a step that asks for something */
  form: React.ReactNode;
}

export function useMoves(field: string): Moves {
  const t = useText();
  const client = useQueryClient();
  const [asked, setAsked] = useState<AskedStep | null>(null);
  return {
    put: async (record, { key, label }) => {
      const way = wayTo(t, record, field, key);
      const state = record.fields.find((one) => one.name === field);
      if (state === undefined || (state.value ?? nothing) === key) return;
      if (!way.allowed) {
        toast({ tone: 'bad', sentence: t.records.boardRefused(t.common.word(label), way.why) });
        return;
      }
      if (way.step !== undefined && asksFirst(way.step)) {
        setAsked({ record, from: typeof state.value === 'string' ? state.value : '', step: way.step });
        return;
      }
      const action = way.step !== undefined ? 'transition' : field === 'assignee' ? 'assign' : 'edit';
      await saveEdit(client, record.id, action, mutationsFor(state, state, key === nothing ? null : key));
    },
    form:
      asked === null ? null : (
        <StepForm
          {...asked}
          close={() => {
            setAsked(null);
          }}
        />
      ),
  };
}

function StepForm({ record, from, step, close }: AskedStep & { close: () => void }) {
  return <TransitionForm record={record} from={from} next={step} edits={useRecordEdits(record.id)} close={close} />;
}

/** Reads a record that is about to be moved; null, with a message, where it cannot be read. */
export async function readMoved(id: string): Promise<RecordDetail | null> {
  try {
    return await api.record(id);
  } catch (error) {
    toastError(error);
    return null;
  }
}

/** Whether people may move records by a date: it is a field of the kind, and not the program's. */
export const isMovable = (kind: KindDetail | undefined, date: string): boolean =>
  kind?.fields.some((field) => field.name === date && !field.readOnly) === true && kind.may.edit;

/** Sets a date as it was read a moment ago. */
export async function setDate(client: ReturnType<typeof useQueryClient>, id: string, field: string, value: FieldValue) {
  const record = await readMoved(id);
  const now = record?.fields.find((one) => one.name === field);
  if (now !== undefined) await saveEdit(client, id, 'edit', mutationsFor(now, now, value));
}
