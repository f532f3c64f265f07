import { type RefObject, useEffect, useRef } from 'react';

/** For a field that may begin with a text, such as a draft: one goes on at its end, where browsers begin at its start. */
export function useCaretAtEnd(): RefObject<HTMLTextAreaElement | null> {
  const box = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    box.current?.setSelectionRange(box.current.value.length, box.current.value.length);
  }, []);
  return box;
}
