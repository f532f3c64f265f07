import { Button } from '@mantine/core';
import { type ReactNode, type SubmitEvent, useRef } from 'react';
import { useText } from '@/state/language';
import { Buttons } from '../../ui/layout';
import classes from './jobs.module.css';

interface FormProps {
  submitLabel?: string;
  disabled?: boolean;
  submit: () => Promise<unknown>;
  cancelLabel?: string;
  cancel?: () => void;
  children: ReactNode;
}

/** A column of inputs with its buttons. It cannot be submitted again while it is saving. */
export function Form({ submitLabel, disabled, submit, cancelLabel, cancel, children }: FormProps) {
  const t = useText();
  const isSaving = useRef(false);
  const onSubmit = (event: SubmitEvent) => {
    event.preventDefault();
    if (isSaving.current) return;
    isSaving.current = true;
    void submit().finally(() => (isSaving.current = false));
  };
  return (
    <form className={classes.form} onSubmit={onSubmit}>
      {children}
      <Buttons>
        <Button type="submit" disabled={disabled}>
          {submitLabel ?? t.common.save}
        </Button>
        {cancel && (
          <Button variant="default" onClick={cancel}>
            {cancelLabel ?? t.common.cancel}
          </Button>
        )}
      </Buttons>
    </form>
  );
}
