import { useQueryClient } from '@tanstack/react-query';
import { type DOMAttributes, type SyntheticEvent, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { ClashView, ScheduleRow, ScheduledChange } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { mutationsFor } from '@/state/mutations';
import { saveEdit } from '@/state/edits';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { toastDone, useUndo } from '@/records/useUndo';
import { movedBy } from './timeline';

export interface Dragged {
  id: string;
  /** how far, in milliseconds */
  by: number;
}

/** Where a change is or was last moved to, and what is in its way there. */
interface Landing {
  start: string;
  clashes: readonly ClashView[];
}

export const isMovable = (one: ScheduledChange): boolean =>
  one.statusPhase === 'open' && one.status !== 'implement' && one.status !== 'review';

/** How many pixels a click may slip. */
const slip = 4;

/** Moves changes by pointer and keys. The handlers are those of the whole schedule, as thousands of bars may be on it. length and step are milliseconds. */
export function useMoving(rows: readonly ScheduleRow[], length: number, step: number) {
  const t = useText();
  const undo = useUndo();
  const client = useQueryClient();
  const [dragged, setDragged] = useState<Dragged | null>(null);
  const [landing, setLanding] = useState<Landing | null>(null);
  const held = useRef<{ change: ScheduledChange; x: number; width: number } | null>(null);
  const looked = useRef('');
  const saving = useRef(Promise.resolve());

  const barAt = (event: SyntheticEvent) => (event.target as Element).closest<HTMLElement>('[data-change]');
  const changeAt = (event: SyntheticEvent) => {
    const id = barAt(event)?.dataset['change'];
    return rows.flatMap((row) => row.changes).find((one) => one.id === id);
  };
  const look = async (id: string, planned: { start: string; end: string }) => {
    if (looked.current === id + planned.start) return;
    looked.current = id + planned.start;
    const { clashes } = await api.scheduleConflicts(id, undefined, planned);
    if (looked.current === id + planned.start) setLanding({ start: planned.start, clashes });
  };
  const save = async (id: string, by: number) => {
    const { fields, title } = await client.fetchQuery({ ...queries.detail(id), staleTime: 0 });
    const [start, end] = ['start', 'end'].map((name) => fields.find((one) => one.name === name));
    if (typeof start?.value !== 'string' || typeof end?.value !== 'string' || Math.round(by / step) === 0) return;
    const planned = movedBy({ start: start.value, end: end.value }, by, step);
    await saveEdit(client, id, 'edit', [
      ...mutationsFor(start, start, planned.start),
      ...mutationsFor(end, end, planned.end),
    ]);
    toastDone(t, t.changes.moved(title), undo);
    await look(id, planned);
  };
  // Each press of a key goes on from where the one before it ended.
  const move = (id: string, by: number) => {
    saving.current = saving.current.then(() => save(id, by)).catch(toastError);
  };
  const letGo = () => {
    held.current = null;
    looked.current = '';
    // The click that ends a drag comes before this.
    setTimeout(() => {
      setDragged(null);
    });
  };
  const handlers: DOMAttributes<HTMLElement> = {
    onPointerDown: (event) => {
      const change = changeAt(event);
      if (event.button !== 0 || change === undefined || !isMovable(change)) return;
      barAt(event)?.setPointerCapture(event.pointerId);
      held.current = { change, x: event.clientX, width: barAt(event)?.parentElement?.clientWidth ?? 1 };
    },
    onPointerMove: (event) => {
      if (held.current === null) return;
      const { change, x, width } = held.current;
      if (dragged === null && Math.abs(event.clientX - x) < slip) return;
      const by = ((event.clientX - x) / width) * length;
      setDragged({ id: change.id, by });
      look(change.id, movedBy(change, by, step)).catch(toastError);
    },
    onPointerUp: () => {
      if (dragged !== null) move(dragged.id, dragged.by);
      letGo();
    },
    onPointerCancel: letGo,
    onKeyDown: (event) => {
      const change = changeAt(event);
      const side = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (side === undefined || !event.shiftKey || change === undefined || !isMovable(change)) return;
      event.preventDefault();
      move(change.id, side * step);
    },
  };
  const forget = () => {
    setLanding(null);
  };
  return { dragged, landing, handlers, changeAt, forget };
}
