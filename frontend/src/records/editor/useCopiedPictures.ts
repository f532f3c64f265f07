import type { DOMAttributes, RefObject } from 'react';
import { draftPictureMarkdown, draftPicturesIn, replaceDraftPictures } from '@/lib/pictures';
import { type DraftFile, draftFile, keepDraftFile } from '@/state/draftFiles';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import type { TextBox } from './textBox';

/** The pictures of the text that was last copied from. Their draft may be saved or discarded before they are pasted. */
let copied: DraftFile[] = [];

/**
 * Returns handlers that carry unsaved pictures along with copied text. A pasted picture gets a new id, because an attachment belongs to
 * one text and shares its visibility.
 */
export function useCopiedPictures(
  boxRef: RefObject<TextBox | null>,
  acceptsPictures: boolean,
): Pick<DOMAttributes<HTMLElement>, 'onCopyCapture' | 'onCutCapture' | 'onPasteCapture'> {
  const t = useText();
  const remember = () => {
    copied = draftPicturesIn(boxRef.current?.text() ?? '').flatMap((item) => draftFile(item) ?? []);
  };
  const duplicate = (name: string, item: string) => {
    const original = draftFile(item) ?? copied.find((file) => file.item === item);
    if (acceptsPictures && original !== undefined)
      return draftPictureMarkdown(name, keepDraftFile(original.file, original.name));
    toast({ tone: 'bad', message: acceptsPictures ? t.draftFiles.copyLost({ name }) : t.common.textOnly });
    return '';
  };
  return {
    onCopyCapture: remember,
    onCutCapture: remember,
    onPasteCapture: (event) => {
      const box = boxRef.current;
      if (box === null || !event.clipboardData.types.includes('text/plain')) return;
      const text = event.clipboardData.getData('text/plain').replaceAll('\r\n', '\n');
      if (draftPicturesIn(text).length === 0) return;
      event.preventDefault();
      const { from, to } = box.selection();
      box.edit({ from, to, insert: replaceDraftPictures(text, duplicate) });
    },
  };
}
