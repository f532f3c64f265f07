import { Button } from '@mantine/core';
import { useState } from 'react';
import type { FieldView, RecordView, Transition } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { FieldConflict } from '../fields/ConflictCard';
import { StatusBadge } from '@/ui/badges';
import { PendingDot } from '@/ui/PendingDot';
import classes from './StateButtons.module.css';
import { needsTransitionForm, TransitionForm } from './TransitionForm';
import { useStateLabel } from './useStateLabel';
import { isRepeatedClick } from '@/lib/clicks';
import { useTransitions } from './useTransitions';

/** Retiring takes a record out of use, so it needs confirmation and is never the primary button. */
const retired = 'retired';

interface StateButtonsProps {
  record: RecordView;
  field: FieldView;
  /** the transitions from the current state */
  next: readonly Transition[];
  edits: RecordEdits;
  /** returns the label of the button for a target state */
  label: (to: string, name: string) => string;
}

/**
 * Shows a record's state and any sync conflict in it, with a button that performs each transition, disabled if it is not allowed. A
 * transition that needs input opens a form, and retiring asks for confirmation.
 */
export function StateButtons({ record, field, next, edits, label }: StateButtonsProps) {
  const t = useText();
  const [chosen, setChosen] = useState<Transition | null>(null);
  const transitions = useTransitions(record.id);
  const currentState = typeof field.value === 'string' ? field.value : '';
  const shown = useStateLabel(record.kind, field);
  const move = (step: Transition) => {
    if (needsTransitionForm(step)) setChosen(step);
    else
      transitions.run(() =>
        edits.save('transition', [{ op: 'transition', to: step.to, from: currentState, with: {} }]),
      );
  };
  return (
    <div className={classes.states}>
      <div className={classes.line}>
        <StatusBadge status={currentState} label={shown} phase="" filled />
        {field.pending && <PendingDot />}
      </div>
      <div className={classes.line}>
        {next.map((step, i) =>
          step.to === retired && step.allowed ? (
            <ConfirmButton
              key={step.to}
              size="compact-sm"
              label={label(step.to, step.label)}
              message={t.common.retireConfirm}
              disabled={transitions.busy}
              onConfirm={() => {
                move(step);
              }}
            />
          ) : (
            <Button
              key={step.to}
              size="compact-sm"
              variant={i === 0 && step.to !== retired ? 'filled' : 'default'}
              disabled={!step.allowed || transitions.busy}
              title={step.allowed ? undefined : (step.reason ?? '')}
              onClick={(click) => {
                if (!isRepeatedClick(click)) move(step);
              }}
            >
              {label(step.to, step.label)}
            </Button>
          ),
        )}
      </div>
      {chosen !== null && (
        <TransitionForm
          record={record}
          from={currentState}
          next={chosen}
          edits={edits}
          close={() => {
            setChosen(null);
          }}
        />
      )}
      <FieldConflict
        field={field}
        label={fieldLabel(t, field.label)}
        display={t.term(shown)}
        resolve={(value, display) => void edits.resolveConflict(field, value, display)}
      />
    </div>
  );
}
