import { useEffect, useRef, useState } from 'react';
import { screenshotName } from '@/lib/fileSize';

export interface NamedFile {
  file: File;
  name: string;
}

/** Reports whether the target is a text area, editable content or any input other than a file input. */
function isTextInput(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLTextAreaElement ||
    (target instanceof HTMLElement && target.isContentEditable) ||
    (target instanceof HTMLInputElement && target.type !== 'file')
  );
}

/** Pairs a file with its name. An unnamed image, or one called "image.png" or similar, is named with the word `screenshot` and the time. */
export function withFileName(file: File, screenshot: string): NamedFile {
  const nameless = file.name === '' || /^image\.(png|jpe?g)$/i.test(file.name);
  return {
    file,
    name: nameless && file.type.startsWith('image/') ? screenshotName(screenshot, new Date(), file.type) : file.name,
  };
}

/**
 * Passes files that are pasted or dropped anywhere in the window to `onFiles`, unless a paste into a text input also
 * holds text or an editor has embedded them. A drop that contains a folder calls `onFolder` instead. `screenshot` is used to name a pasted image.
 * Returns whether files are being dragged over the window.
 */
export function useDroppedFiles(
  screenshot: string,
  onFiles: (files: NamedFile[]) => void,
  onFolder: () => void,
): boolean {
  const [over, setOver] = useState(false);
  const latest = useRef({ screenshot, take: onFiles, folder: onFolder });
  useEffect(() => {
    latest.current = { screenshot, take: onFiles, folder: onFolder };
  });
  useEffect(() => {
    const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes('Files') === true;
    const onPaste = (event: ClipboardEvent) => {
      const files = [...(event.clipboardData?.files ?? [])];
      // If the clipboard holds both text and an image, a text input gets the text.
      if (
        files.length === 0 ||
        event.defaultPrevented ||
        (isTextInput(event.target) && event.clipboardData?.types.includes('text/plain') === true)
      )
        return;
      event.preventDefault();
      latest.current.take(files.map((file) => withFileName(file, latest.current.screenshot)));
    };
    const onDragOver = (event: DragEvent) => {
      if (!hasFiles(event)) return;
      event.preventDefault();
      setOver(true);
    };
    const onDragLeave = (event: DragEvent) => {
      if (event.relatedTarget === null) setOver(false);
    };
    const onDrop = (event: DragEvent) => {
      setOver(false);
      if (!hasFiles(event) || event.defaultPrevented) return;
      event.preventDefault();
      const items = [...(event.dataTransfer?.items ?? [])].filter((item) => item.kind === 'file');
      if (items.some((item) => item.webkitGetAsEntry()?.isDirectory === true)) {
        latest.current.folder();
        return;
      }
      latest.current.take([...(event.dataTransfer?.files ?? [])].map((file) => ({ file, name: file.name })));
    };
    window.addEventListener('paste', onPaste);
    window.addEventListener('dragover', onDragOver);
    window.addEventListener('dragleave', onDragLeave);
    window.addEventListener('drop', onDrop);
    return () => {
      window.removeEventListener('paste', onPaste);
      window.removeEventListener('dragover', onDragOver);
      window.removeEventListener('dragleave', onDragLeave);
      window.removeEventListener('drop', onDrop);
    };
  }, []);
  return over;
}
