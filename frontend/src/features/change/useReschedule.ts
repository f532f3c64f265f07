import { useQueryClient } from '@tanstack/react-query';
import { type DOMAttributes, type SyntheticEvent, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { ScheduleConflict, ScheduleRow, ScheduledChange } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { mutationsFor } from '@/state/mutations';
import { saveEdit } from '@/state/edits';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { useToastWithUndo } from '@/records/useUndo';
import { shiftRange } from './timeline';

export interface Dragged {
  id: string;
  /** The distance dragged, in milliseconds. */
  by: number;
}

/** The start time that a change is being moved to, or was last moved to, and its conflicts there. */
interface DropTarget {
  start: string;
  conflicts: readonly ScheduleConflict[];
}

/** Reports whether a change may be rescheduled: it is open and has not reached implementation or review. */
export const isMovable = (candidate: ScheduledChange): boolean =>
  candidate.statusPhase === 'open' && candidate.status !== 'implement' && candidate.status !== 'review';

/** The pixels that the pointer may move before a click counts as a drag. */
const dragThresholdPx = 4;

/**
 * Returns event handlers that move open changes before their implementation, by dragging or Shift and an arrow key, and
 * the drag's state and conflicts. Each move is saved at once and can be undone. The handlers belong on the whole
 * schedule, because it may hold thousands of bars. `length` (the visible range) and `step` are in milliseconds.
 */
export function useReschedule(rows: readonly ScheduleRow[], length: number, step: number) {
  const t = useText();
  const toastWithUndo = useToastWithUndo();
  const client = useQueryClient();
  const [dragged, setDragged] = useState<Dragged | null>(null);
  const [landing, setLanding] = useState<DropTarget | null>(null);
  const dragStart = useRef<{ change: ScheduledChange; x: number; width: number } | null>(null);
  const lastChecked = useRef('');
  const saveQueue = useRef(Promise.resolve());

  const barAt = (event: SyntheticEvent) => (event.target as Element).closest<HTMLElement>('[data-change]');
  const changeAt = (event: SyntheticEvent) => {
    const id = barAt(event)?.dataset['change'];
    return rows.flatMap((row) => row.changes).find((candidate) => candidate.id === id);
  };
  const checkConflicts = async (id: string, planned: { start: string; end: string }) => {
    if (lastChecked.current === id + planned.start) return;
    lastChecked.current = id + planned.start;
    const { clashes } = await api.scheduleConflicts(id, undefined, planned);
    if (lastChecked.current === id + planned.start) setLanding({ start: planned.start, conflicts: clashes });
  };
  const save = async (id: string, by: number) => {
    const { fields, title } = await client.fetchQuery({ ...queries.detail(id), staleTime: 0 });
    const [start, end] = ['start', 'end'].map((name) => fields.find((candidate) => candidate.name === name));
    if (typeof start?.value !== 'string' || typeof end?.value !== 'string' || Math.round(by / step) === 0) return;
    const planned = shiftRange({ start: start.value, end: end.value }, by, step);
    const saved = await saveEdit(client, id, 'edit', [
      ...mutationsFor(start, start, planned.start),
      ...mutationsFor(end, end, planned.end),
    ]);
    if (saved) toastWithUndo(t.changes.moved({ title }));
    await checkConflicts(id, planned);
  };
  // Saves are queued so that each key press starts from the result of the previous one.
  const move = (id: string, by: number) => {
    saveQueue.current = saveQueue.current.then(() => save(id, by)).catch(toastError);
  };
  const endDrag = () => {
    dragStart.current = null;
    lastChecked.current = '';
    // Deferred so that the click event that ends a drag still sees the drag state.
    setTimeout(() => {
      setDragged(null);
    });
  };
  const handlers: DOMAttributes<HTMLElement> = {
    onPointerDown: (event) => {
      const change = changeAt(event);
      if (event.button !== 0 || change === undefined || !isMovable(change)) return;
      barAt(event)?.setPointerCapture(event.pointerId);
      dragStart.current = { change, x: event.clientX, width: barAt(event)?.parentElement?.clientWidth ?? 1 };
    },
    onPointerMove: (event) => {
      if (dragStart.current === null) return;
      const { change, x, width } = dragStart.current;
      if (dragged === null && Math.abs(event.clientX - x) < dragThresholdPx) return;
      const by = ((event.clientX - x) / width) * length;
      setDragged({ id: change.id, by });
      checkConflicts(change.id, shiftRange(change, by, step)).catch(toastError);
    },
    onPointerUp: () => {
      if (dragged !== null) move(dragged.id, dragged.by);
      endDrag();
    },
    onPointerCancel: endDrag,
    onKeyDown: (event) => {
      const change = changeAt(event);
      const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (direction === undefined || !event.shiftKey || change === undefined || !isMovable(change)) return;
      event.preventDefault();
      move(change.id, direction * step);
    },
  };
  const forget = () => {
    setLanding(null);
  };
  return { dragged, landing, handlers, changeAt, forget };
}
