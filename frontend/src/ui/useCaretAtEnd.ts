import { type RefObject, useEffect, useRef } from 'react';

/** Returns a ref that places the caret at the end of a text area's initial text, such as a draft. Browsers place it at the start. */
export function useCaretAtEnd(): RefObject<HTMLTextAreaElement | null> {
  const box = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    box.current?.setSelectionRange(box.current.value.length, box.current.value.length);
  }, []);
  return box;
}
