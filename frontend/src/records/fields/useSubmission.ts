import { type KeyboardEvent, useEffect, useRef } from 'react';

/**
 * Returns the first input with incomplete content, such as a date without a year, and has the browser show its validation message. Such an
 * input's value is empty, so the content would be lost.
 */
export function findIncompleteInput(within: ParentNode): HTMLElement | null {
  const input = [...within.querySelectorAll('input')].find(
    (candidate) => candidate.validity.badInput || candidate.validity.customError,
  );
  input?.reportValidity();
  return input ?? null;
}

/**
 * Returns the first form field on the page that has unmatched picker text or incomplete content. For the latter, it also has the browser
 * show the validation message.
 */
export function findUnresolvedField(): HTMLElement | null {
  const forms = [...document.querySelectorAll('form')];
  return (
    document.querySelector<HTMLElement>('form [data-left-open]') ??
    forms.reduce<HTMLElement | null>((found, form) => found ?? findIncompleteInput(form), null)
  );
}

const pollMs = 20;
const maxPolls = 100;

/** Waits until no picker in `within`, by default in any form, is still resolving its typed text, for about two seconds at most. */
export async function waitForPickers(within?: ParentNode): Promise<void> {
  const findSettling = () =>
    within === undefined ? document.querySelector('form [data-settling]') : within.querySelector('[data-settling]');
  let quiet = 0;
  for (let polls = 0; polls < maxPolls; polls++) {
    // Always yield once, so that the field in which the key was pressed can commit its text first.
    await new Promise((resolve) => {
      setTimeout(resolve, polls === 0 ? 0 : pollMs);
    });
    // A picker looks idle for a moment between finishing its search and applying the result, so require two idle polls.
    quiet = findSettling() === null ? quiet + 1 : 0;
    if (quiet === 2) return;
  }
}

interface Submission {
  /** submits the form once its pickers have resolved their text; calls made in the meantime are ignored */
  send: (another?: boolean) => void;
  /** submits on Ctrl+Enter, or submits and starts another on Ctrl+Shift+Enter; returns whether it handled the key */
  onKey: (event: KeyboardEvent) => boolean;
}

/**
 * Returns a form's send function and Ctrl+Enter handler. Both wait for pickers to match their typed text, then call `submit`, and ignore
 * repeats meanwhile. Ctrl+Shift+Enter sets `another`, which asks to start another record afterwards.
 */
export function useSubmission(submit: (another: boolean) => Promise<void>): Submission {
  const latest = useRef(submit);
  const inFlight = useRef(false);
  useEffect(() => {
    latest.current = submit;
  });
  const send = (another = false) => {
    // A double click arrives before React can disable the button.
    if (inFlight.current) return;
    inFlight.current = true;
    void waitForPickers()
      .then(() => latest.current(another))
      .finally(() => {
        inFlight.current = false;
      });
  };
  return {
    send,
    onKey: (event) => {
      if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return false;
      event.preventDefault();
      send(event.shiftKey);
      return true;
    },
  };
}
