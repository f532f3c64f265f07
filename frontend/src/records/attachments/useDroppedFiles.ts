import { useEffect, useRef } from 'react';
import { screenshotName } from '@/lib/fileSize';
import { createStore } from '@/lib/store';
import { addMailFiles, isMailType, looksLikeMail } from '@/state/mailFiles';
import { isOverAttachZone, useFileDrop } from './useFileDrop';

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

/** The functions with which mounted components attach files. While there is none, the frame takes the files for emails. */
export const attachTargets = createStore<readonly ((files: NamedFile[]) => void)[]>([]);

/**
 * Passes files that are pasted or dropped anywhere in the window to `onFiles`, unless a paste into a text input also holds text or an
 * editor has embedded them. Emails that are dropped outside an attach zone become tickets instead. A drop that contains a folder calls
 * `onFolder`. `screenshot` is used to name a pasted image. While files are being dragged over the window, it returns whether all of them
 * will be attached, and otherwise null.
 */
export function useDroppedFiles(
  screenshot: string,
  onFiles: (files: NamedFile[]) => void,
  onFolder: () => void,
): 'all' | 'exceptMail' | null {
  const latest = useRef({ screenshot, take: onFiles });
  useEffect(() => {
    latest.current = { screenshot, take: onFiles };
  });
  useEffect(() => {
    const attach = (files: NamedFile[]) => {
      latest.current.take(files);
    };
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
      attach(files.map((file) => withFileName(file, latest.current.screenshot)));
    };
    window.addEventListener('paste', onPaste);
    attachTargets.set((all) => [...all, attach]);
    return () => {
      window.removeEventListener('paste', onPaste);
      attachTargets.set((all) => all.filter((other) => other !== attach));
    };
  }, []);
  return useFileDrop({
    // Many systems know no type for .msg files.
    hintFor: (event, types) =>
      !isOverAttachZone(event) && types.some((type) => type === '' || isMailType(type)) ? 'exceptMail' : 'all',
    onFiles: (files, event) => {
      const mails = isOverAttachZone(event) ? [] : files.filter(looksLikeMail);
      const others = files.filter((file) => !mails.includes(file));
      if (others.length > 0) onFiles(others.map((file) => ({ file, name: file.name })));
      if (mails.length > 0) void addMailFiles(mails);
    },
    onFolder,
  });
}
