import { useRef } from 'react';

/**
 * Returns a function that saves on a tap. It ignores the second half of a double tap, and taps while it is saving. The outbox
 * cannot recognise these, because the first tap changes what the button does.
 */
export function useTap(): (click: { detail: number }, save: () => Promise<unknown>) => void {
  const isSaving = useRef(false);
  return (click, save) => {
    if (click.detail > 1 || isSaving.current) return;
    isSaving.current = true;
    void save().finally(() => (isSaving.current = false));
  };
}
