import type { ReactNode } from 'react';
import { useText } from '@/state/language';
import classes from './property.module.css';

/** Shows a value as a button that opens its editor, or as plain content if it is read-only. */
export function PropertyValue({
  label,
  readOnly,
  edit,
  hasDraft,
  children,
}: {
  label: string;
  readOnly: boolean;
  edit: () => void;
  hasDraft: boolean;
  children: ReactNode;
}) {
  const t = useText();
  if (readOnly) return <div className={classes.value}>{children}</div>;
  return (
    <button type="button" className={classes.value} onClick={edit} aria-label={`${t.common.edit}: ${label}`}>
      {children}
      {hasDraft && <span className={classes.draft}>{t.common.draftSaved}</span>}
    </button>
  );
}
