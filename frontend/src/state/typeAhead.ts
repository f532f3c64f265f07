import { type RefObject, useEffect, useRef } from 'react';

/** The fields that a shortcut opens from another page. */
export type OpenedField = 'palette' | 'new-ticket';

/** A field that has not come by then will not: its page failed, or was left. */
const awaitedMs = 10_000;

interface Held {
  field: OpenedField;
  text: string;
  since: number;
}

let held: Held | null = null;

const fieldNow = (field: OpenedField) => document.querySelector<HTMLElement>(`[data-type-ahead="${field}"]`);

/**
 * From now on keys are kept for a field that is about to be drawn, and do nothing else: whoever types on after a shortcut means the field, not the page
 * that is still there. A field that is drawn already gets the focus instead.
 */
export function typeAhead(field: OpenedField): void {
  const drawn = fieldNow(field);
  if (drawn !== null) {
    drawn.focus();
    return;
  }
  if (held === null) {
    window.addEventListener('keydown', keep, true);
    window.addEventListener('pointerdown', stopTypeAhead, true);
  }
  held = { field, text: '', since: Date.now() };
}

/** The same while the program starts at a page's address. Another field may come first, such as the passphrase's: then nothing is kept. */
export function typeAheadOfStart(field: OpenedField): void {
  typeAhead(field);
  const giveWay = ({ target }: FocusEvent) => {
    if (target !== fieldNow(field) && target instanceof HTMLInputElement) stopTypeAhead();
    if (held === null || target instanceof HTMLInputElement) window.removeEventListener('focusin', giveWay, true);
  };
  window.addEventListener('focusin', giveWay, true);
}

/** Lets keys work as ever and forgets what was kept. */
export function stopTypeAhead(): void {
  held = null;
  window.removeEventListener('keydown', keep, true);
  window.removeEventListener('pointerdown', stopTypeAhead, true);
}

function keep(event: KeyboardEvent): void {
  if (held === null || event.key === 'Escape' || Date.now() - held.since > awaitedMs) {
    stopTypeAhead();
    return;
  }
  const chord = event.ctrlKey || event.metaKey || event.altKey;
  // AltGr types letters, and says that Ctrl and Alt are down.
  const letter = event.key.length === 1 && (!chord || event.getModifierState('AltGraph'));
  event.stopPropagation();
  // The browser's own keys go on working; the ones that would change a field of the old page do not.
  if (!chord || letter || 'xvz'.includes(event.key.toLowerCase())) event.preventDefault();
  if (letter) held.text += event.key;
  else if (event.key === 'Enter' && !chord) held.text += '\n';
  else if (event.key === 'Tab') held.text += ' ';
  else if (event.key === 'Backspace') held.text = held.text.slice(0, -1);
}

/** Writes into an empty field at once, so that what is typed before the page shows the text comes behind it and not in its place. */
function begin(field: HTMLElement | null, text: string): void {
  if (field instanceof HTMLInputElement && field.value === '') field.value = text.split('\n')[0] ?? '';
}

/** Gives a field that was opened by a shortcut the focus, and what was typed before it was there. */
export function useTypeAhead(
  field: OpenedField,
  input: RefObject<HTMLElement | null>,
  take: (text: string) => void,
): void {
  const taking = useRef(take);
  useEffect(() => {
    taking.current = take;
  });
  useEffect(() => {
    if (held?.field !== field) return;
    const { text } = held;
    input.current?.focus();
    begin(input.current, text);
    stopTypeAhead();
    if (text !== '') taking.current(text);
  }, [field, input]);
}
