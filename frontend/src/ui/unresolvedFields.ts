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

/** Returns the first field in `form` that has unmatched picker text or incomplete content. */
export function findUnresolvedField(form: ParentNode): HTMLElement | null {
  return form.querySelector<HTMLElement>('[data-left-open]') ?? findIncompleteInput(form);
}

const pollMs = 20;
const maxPolls = 100;

/** Waits until no picker in `within` is still resolving its typed text, for about two seconds at most. */
export async function waitForPickers(within: ParentNode): Promise<void> {
  let quiet = 0;
  for (let polls = 0; polls < maxPolls; polls++) {
    // Always yield once, so that the field in which the key was pressed can commit its text first.
    await new Promise((resolve) => {
      setTimeout(resolve, polls === 0 ? 0 : pollMs);
    });
    // A picker looks idle for a moment between finishing its search and applying the result, so require two idle polls.
    quiet = within.querySelector('[data-settling]') === null ? quiet + 1 : 0;
    if (quiet === 2) return;
  }
}
