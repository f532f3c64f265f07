import { type RefObject, useEffect, useRef } from 'react';

/** The fields that a shortcut opens from another page. */
export type OpenedField = 'palette' | 'new-ticket';

/** Buffering ends after this time: the field's page failed to load, or the user left it. */
const timeoutMs = 10_000;

interface KeyBuffer {
  field: OpenedField;
  text: string;
  since: number;
}

let buffer: KeyBuffer | null = null;

const findField = (field: OpenedField) => document.querySelector<HTMLElement>(`[data-type-ahead="${field}"]`);

/**
 * Buffers keystrokes for a field that is about to render, so that typing right after a shortcut does not act on the old
 * page. If the field is rendered already, it gets the focus instead.
 */
export function typeAhead(field: OpenedField): void {
  const rendered = findField(field);
  if (rendered !== null) {
    rendered.focus();
    return;
  }
  if (buffer === null) {
    window.addEventListener('keydown', bufferKey, true);
    window.addEventListener('pointerdown', stopTypeAhead, true);
  }
  buffer = { field, text: '', since: Date.now() };
}

/**
 * Buffers what is typed while the interface starts up, until `field` can receive it (see `typeAhead`). If another input, such as the
 * passphrase, gets the focus first, the buffer is discarded.
 */
export function typeAheadAtStartup(field: OpenedField): void {
  typeAhead(field);
  const stopOnOtherField = ({ target }: FocusEvent) => {
    if (target !== findField(field) && target instanceof HTMLInputElement) stopTypeAhead();
    if (buffer === null || target instanceof HTMLInputElement)
      window.removeEventListener('focusin', stopOnOtherField, true);
  };
  window.addEventListener('focusin', stopOnOtherField, true);
}

/** Stops capturing keystrokes for an input that a shortcut is about to open, and discards those captured so far. */
export function stopTypeAhead(): void {
  buffer = null;
  window.removeEventListener('keydown', bufferKey, true);
  window.removeEventListener('pointerdown', stopTypeAhead, true);
}

/** Captures a keystroke meant for an input that has not rendered yet, and hides it from the page. Escape or a timeout ends the capture. */
function bufferKey(event: KeyboardEvent): void {
  if (buffer === null || event.key === 'Escape' || Date.now() - buffer.since > timeoutMs) {
    stopTypeAhead();
    return;
  }
  const chord = event.ctrlKey || event.metaKey || event.altKey;
  // AltGr types characters but reports Ctrl and Alt as pressed.
  const letter = event.key.length === 1 && (!chord || event.getModifierState('AltGraph'));
  event.stopPropagation();
  // Browser shortcuts keep working, except those that would edit a field of the old page.
  if (!chord || letter || 'xvz'.includes(event.key.toLowerCase())) event.preventDefault();
  if (letter) buffer.text += event.key;
  else if (event.key === 'Enter' && !chord) buffer.text += '\n';
  else if (event.key === 'Tab') buffer.text += ' ';
  else if (event.key === 'Backspace') buffer.text = buffer.text.slice(0, -1);
}

/**
 * Fills an empty input at once, so that keys typed before React renders the text are appended instead of replacing it.
 */
function prefill(field: HTMLElement | null, text: string): void {
  if (field instanceof HTMLInputElement && field.value === '') field.value = text.split('\n')[0] ?? '';
}

/** Focuses a field that a shortcut opened, and passes the buffered text to `onText`. */
export function useTypeAhead(
  field: OpenedField,
  input: RefObject<HTMLElement | null>,
  onText: (text: string) => void,
): void {
  const onTextRef = useRef(onText);
  useEffect(() => {
    onTextRef.current = onText;
  });
  useEffect(() => {
    if (buffer?.field !== field) return;
    const { text } = buffer;
    input.current?.focus();
    prefill(input.current, text);
    stopTypeAhead();
    if (text !== '') onTextRef.current(text);
  }, [field, input]);
}
