import { type RefObject, useEffect, useRef } from 'react';

/** Returns a ref for the button that opens an inline editor. It gets the focus when the editor closes, unless another control has it. */
export function useFocusAfterEditing(isEditing: boolean): RefObject<HTMLButtonElement | null> {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!isEditing) return undefined;
    const restore = () => {
      if (document.activeElement === document.body) button.current?.focus({ preventScroll: true });
    };
    // An editor that closes on blur does so before the next control has the focus.
    return () => void setTimeout(restore);
  }, [isEditing]);
  return button;
}
