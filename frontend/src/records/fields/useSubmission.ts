import { type KeyboardEvent, useEffect, useRef } from 'react';

/** The first input that holds something unfinished, such as a date without its year: its value is empty, and would be lost. The browser says what it lacks. */
export function halfTyped(within: ParentNode): HTMLElement | null {
  const input = [...within.querySelectorAll('input')].find((one) => one.validity.badInput || one.validity.customError);
  input?.reportValidity();
  return input ?? null;
}

/** The first field of the page's forms in which words stand that nothing was chosen for, or that is typed by half. */
export function fieldLeftOpen(): HTMLElement | null {
  const forms = [...document.querySelectorAll('form')];
  return (
    document.querySelector<HTMLElement>('form [data-left-open]') ??
    forms.reduce<HTMLElement | null>((found, form) => found ?? halfTyped(form), null)
  );
}

const lookMs = 20;
const looksMax = 100;

/** Waits until no field still looks for what its words mean. */
async function fieldsSettled(): Promise<void> {
  let quiet = 0;
  for (let looks = 0; looks < looksMax; looks++) {
    // Also where nothing is looked for: the field in which the key was pressed takes what was typed there first.
    await new Promise((resolve) => {
      setTimeout(resolve, looks === 0 ? 0 : lookMs);
    });
    // Between the end of a search and what a field takes from it, neither shows for a moment: so it has to be quiet twice.
    quiet = document.querySelector('form [data-settling]') === null ? quiet + 1 : 0;
    if (quiet === 2) return;
  }
}

interface Submission {
  /** sends the form as it is once its fields know what was typed in them; a second press meanwhile is the same one */
  send: (another?: boolean) => void;
  /** sends it by Ctrl Enter from any field, with Shift for another one; gives whether the key was that one */
  onKey: (event: KeyboardEvent) => boolean;
}

export function useSubmission(submit: (another: boolean) => Promise<void>): Submission {
  const latest = useRef(submit);
  const underWay = useRef(false);
  useEffect(() => {
    latest.current = submit;
  });
  const send = (another = false) => {
    // A double click comes before anything drawn could hold it back.
    if (underWay.current) return;
    underWay.current = true;
    void fieldsSettled()
      .then(() => latest.current(another))
      .finally(() => {
        underWay.current = false;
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
