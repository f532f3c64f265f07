import type { DragEvent } from 'react';
import type { DispatchJob } from '@/bridge/api.gen';

/** A job that is being dragged. */
export interface Drag {
  job: DispatchJob;
  /** the milliseconds between the visit's start and the point at which it is held; null for an unplanned job */
  heldAt: number | null;
}

/** What the timeline and the list of unplanned jobs need for planning. */
export interface Planner {
  mayPlan: boolean;
  drag: Drag | null;
  setDrag: (drag: Drag | null) => void;
  /** opens the form that does everything that dragging does */
  openForm: (job: DispatchJob) => void;
}

/** Returns the props that make an element a job's drag source and the button for its form. */
export function jobHandle(job: DispatchJob, planner: Planner, heldAt: (event: DragEvent) => number | null) {
  return {
    'data-job': job.id,
    draggable: planner.mayPlan,
    onClick: () => {
      planner.openForm(job);
    },
    onDragStart: (event: DragEvent) => {
      event.dataTransfer.setData('text/plain', job.title); // WebKit starts no drag without data
      event.dataTransfer.effectAllowed = 'move';
      planner.setDrag({ job, heldAt: heldAt(event) });
    },
    onDragEnd: () => {
      planner.setDrag(null);
    },
  };
}
