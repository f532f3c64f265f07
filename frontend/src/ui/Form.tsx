import { Button, type ButtonProps, Group, type ModalProps, Stack } from '@mantine/core';
import { type ComponentProps, createContext, type ReactNode, use, useLayoutEffect, useRef, useState } from 'react';
import { errorMessage } from '@/lib/i18n';
import { useText } from '@/state/language';
import { describeError, dismissMessages, toastError } from '@/state/toasts';
import { Dialog } from './Dialog';
import classes from './Form.module.css';
import { restoreFocus } from './overlays';
import { findUnresolvedField, waitForPickers } from './unresolvedFields';

export type Failure = ReturnType<typeof describeError>;

interface FormOptions {
  /** keeps a failure in `error` instead of showing it in a toast */
  inlineError?: boolean;
  /** runs after a failure, besides showing it */
  onError?: (failure: Failure) => void;
  /** finds an empty required field, which gets the focus before any unresolved one */
  findMissing?: () => HTMLElement | null;
}

export interface FormState {
  pending: boolean;
  /** whether the user has tried to submit, after which missing values are shown as errors */
  tried: boolean;
  error: Failure | null;
  clearError: () => void;
  submit: (element: HTMLFormElement, another: boolean) => void;
}

/**
 * Holds the state of a `Form`. `save` runs once at a time, and only if no field holds unresolved text. It reports a failure by rejecting,
 * and must close or empty the form only after it has succeeded. `another` is set by Ctrl+Shift+Enter, and `reset` makes the form untried
 * again for the next record.
 */
export function useForm(
  save: (another: boolean, reset: () => void) => unknown,
  { inlineError, onError, findMissing }: FormOptions = {},
): FormState {
  const [pending, setPending] = useState(false);
  const [tried, setTried] = useState(false);
  const [error, setError] = useState<Failure | null>(null);
  // A double click arrives before React can disable the button.
  const inFlight = useRef(false);
  const refusals = useRef<string[]>([]);
  // The submit button is disabled while the form is saved, and so loses the focus.
  const focusAfterFailure = useRef<Element | null>(null);
  useLayoutEffect(() => {
    if (pending) return;
    restoreFocus(focusAfterFailure.current);
    focusAfterFailure.current = null;
  }, [pending]);
  const fail = (failure: unknown, focused: Element | null) => {
    focusAfterFailure.current = focused;
    refusals.current.push(describeError(failure).message);
    if (inlineError === true) setError(describeError(failure));
    else toastError(failure);
    onError?.(describeError(failure));
  };
  return {
    pending,
    tried,
    error,
    clearError: () => {
      setError(null);
    },
    submit: (element, another) => {
      if (pending || inFlight.current) return;
      setTried(true);
      const unfinished = findMissing?.() ?? findUnresolvedField(element);
      unfinished?.focus();
      if (unfinished !== null) return;
      setError(null);
      if (refusals.current.length > 0) dismissMessages(...refusals.current.splice(0));
      const saving = save(another, () => {
        setTried(false);
      });
      if (!(saving instanceof Promise)) return;
      inFlight.current = true;
      setPending(true);
      const focused = document.activeElement;
      void saving
        .catch((failure: unknown) => {
          fail(failure, focused);
        })
        .finally(() => {
          inFlight.current = false;
          setPending(false);
        });
    },
  };
}

interface FormProps extends Omit<ComponentProps<'form'>, 'onSubmit' | 'onKeyDownCapture' | 'title'> {
  form: FormState;
  /** prevents submitting, and disables the submit button */
  disabled?: boolean;
  /** Stacks the fields above the error and a row of buttons. Without it, the children include a `SubmitButton`. */
  submitLabel?: ReactNode;
  submitProps?: ButtonProps;
  onCancel?: (() => void) | undefined;
  /** takes the place of `onCancel` if leaving keeps a draft */
  onBack?: () => void;
  /** further buttons, at the end of the row */
  actions?: ReactNode;
}

const FormContext = createContext({
  pending: false,
  disabled: false,
  send: (_element: HTMLFormElement, _another: boolean) => {},
});

/** Mantine's tags input adds its typed text on Enter, but only if the key's default has not been prevented yet. */
const hasTypedTag = (target: EventTarget): boolean =>
  target instanceof HTMLInputElement && target.matches('.mantine-TagsInput-inputField') && target.value.trim() !== '';

/** A form that submits on Enter, Ctrl+Enter or its button, once its pickers have matched their text. */
export function Form({
  form,
  disabled = false,
  submitLabel,
  submitProps,
  onCancel,
  onBack,
  actions,
  children,
  ...props
}: FormProps) {
  const t = useText();
  const latest = useRef({ form, disabled });
  useLayoutEffect(() => {
    latest.current = { form, disabled };
  });
  const isWaiting = useRef(false);
  const submit = (element: HTMLFormElement, another: boolean) => {
    if (!latest.current.disabled) latest.current.form.submit(element, another);
  };
  const send = (element: HTMLFormElement, another: boolean) => {
    if (isWaiting.current || form.pending) return;
    isWaiting.current = true;
    void waitForPickers(element).then(() => {
      isWaiting.current = false;
      if (element.noValidate || element.reportValidity()) submit(element, another);
    });
  };
  return (
    <form
      {...props}
      // React passes on the events of a form in a dialog that was opened from this one.
      onSubmit={(event) => {
        const element = event.currentTarget;
        if (event.target !== element) return;
        event.preventDefault();
        // Waiting without need would lose the start of a barcode scanner's next code.
        if (element.querySelector('[data-left-open], [data-settling]') === null) submit(element, false);
        else send(element, false);
      }}
      // Some inputs keep Enter to themselves, so the key is taken on its way to them.
      onKeyDownCapture={(event) => {
        const isSendKey = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
        if (!isSendKey || !event.currentTarget.contains(event.target as Node)) return;
        if (!hasTypedTag(event.target)) event.preventDefault();
        send(event.currentTarget, event.shiftKey);
      }}
    >
      <FormContext value={{ pending: form.pending, disabled, send }}>
        {submitLabel === undefined ? (
          children
        ) : (
          <Stack gap="sm">
            {children}
            <FormError error={form.error} />
            <Group gap="xs">
              <SubmitButton {...submitProps}>{submitLabel}</SubmitButton>
              {onCancel !== undefined && (
                <Button variant="default" onClick={onCancel}>
                  {t.common.cancel}
                </Button>
              )}
              {onBack !== undefined && (
                <Button variant="subtle" color="gray" onClick={onBack}>
                  {t.common.back}
                </Button>
              )}
              {actions}
            </Group>
          </Stack>
        )}
      </FormContext>
    </form>
  );
}

/** A dialog that holds one form, and is open while it is rendered. */
export function FormDialog({
  title,
  size,
  onClose,
  ...props
}: FormProps & Pick<ModalProps, 'title' | 'size' | 'onClose'>) {
  const t = useText();
  const closeLabel = props.submitLabel === t.common.close ? t.common.cancel : t.common.close;
  return (
    <Dialog opened title={title} size={size} onClose={onClose} closeButtonProps={{ 'aria-label': closeLabel }}>
      <Form {...props} />
    </Dialog>
  );
}

/** Submits the form around it. With `another` it is a secondary button that does what Ctrl+Shift+Enter does. */
export function SubmitButton({ another = false, loading = false, ...props }: ButtonProps & { another?: boolean }) {
  const { pending, disabled, send } = use(FormContext);
  if (!another) return <Button {...props} type="submit" disabled={disabled} loading={pending || loading} />;
  return (
    <Button
      {...props}
      variant="default"
      disabled={disabled}
      onClick={({ currentTarget }) => {
        if (currentTarget.form !== null) send(currentTarget.form, true);
      }}
    />
  );
}

/** Says why a form was not saved. It shows nothing for null. */
export function FormError({ error }: { error: Failure | null }) {
  const t = useText();
  if (error === null) return null;
  return (
    <div role="alert" className={classes.error}>
      {errorMessage(t, error.code, error.message) || t.errors.unknown}
    </div>
  );
}
