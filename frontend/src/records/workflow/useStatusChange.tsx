import { useState } from 'react';
import type { RecordView, Transition } from '@/bridge/api.gen';
import type { RecordEdits } from '@/state/edits';
import { needsTransitionForm, TransitionForm } from './TransitionForm';
import { useStatusToast } from './useStatusToast';
import { useTransitions } from './useTransitions';

/** Returns `move`, which takes one of the transitions from the status `from`, and the `form` to render in case it needs input. */
export function useStatusChange(
  record: RecordView,
  from: string,
  available: readonly Transition[],
  edits: RecordEdits,
) {
  const [chosen, setChosen] = useState<Transition | null>(null);
  const transitions = useTransitions(record.id);
  const offerUndo = useStatusToast();
  const move = (next: Transition) => {
    if (needsTransitionForm(next)) setChosen(next);
    else
      transitions.run(async () => {
        if (await edits.save('transition', [{ op: 'transition', to: next.to, from, with: {} }]))
          offerUndo(record, next);
      });
  };
  const form = chosen !== null && (
    // The form keeps its fields, but its warning follows the number of open tasks.
    <TransitionForm
      record={record}
      from={from}
      next={{ ...chosen, tasks: (available.find(({ to }) => to === chosen.to) ?? chosen).tasks ?? 0 }}
      edits={edits}
      close={() => {
        setChosen(null);
      }}
    />
  );
  return { move, busy: transitions.busy, form };
}
