import { type ReactNode, type Ref, useId } from 'react';
import { useText } from '@/state/language';
import { DraftHint } from './DraftHint';
import classes from './property.module.css';

/** Shows a value as a button that opens its editor, or as plain content if it is read-only. */
export function PropertyValue({
  label,
  readOnly,
  edit,
  draftKey,
  children,
  ref,
}: {
  label: string;
  readOnly: boolean;
  edit: () => void;
  /** The key of the field's draft, if it has one. */
  draftKey: string | undefined;
  children: ReactNode;
  ref: Ref<HTMLButtonElement>;
}) {
  const t = useText();
  const id = useId();
  if (readOnly) return <div className={classes.value}>{children}</div>;
  return (
    <button
      ref={ref}
      type="button"
      className={classes.value}
      onClick={edit}
      aria-label={`${t.common.edit}: ${label}`}
      id={id}
      // The label alone would hide the value from screen readers and voice control.
      aria-labelledby={`${id} ${id}-value`}
    >
      <span id={`${id}-value`} className={classes.content}>
        {children}
        {draftKey !== undefined && <DraftHint draftKey={draftKey} className={classes.draft} />}
      </span>
    </button>
  );
}
