import { useQueryClient } from '@tanstack/react-query';
import { draftPicturesIn } from '@/lib/pictures';
import { draftFile, draftFileName } from '@/state/draftFiles';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { attachDraftFile, toastFailedUpload } from '@/state/uploads';

interface DraftAttachments {
  /** reports whether the content of all files, and of any further ones, is there, and otherwise asks the user to add the lost one again */
  checkComplete: (further?: readonly string[]) => boolean;
  /** Attaches the files to a record. It waits only for the pictures, which the saved text needs, and reports whether they are attached. */
  attachTo: (id: string) => Promise<boolean>;
  isEmpty: boolean;
}

/** Returns a function that attaches kept files to a record, shows any failure, and reports whether all of them are attached. */
export function useAttachDraftFiles(): (id: string, items: readonly string[], inline?: boolean) => Promise<boolean> {
  const t = useText();
  const client = useQueryClient();
  const attach = async (id: string, item: string, inline: boolean) => {
    const kept = draftFile(item);
    if (kept === undefined) return false;
    const attached = await attachDraftFile(client, id, kept, inline);
    if (!attached) toastFailedUpload(client, t, kept.file);
    return attached;
  };
  return async (id, items, inline = false) =>
    (await Promise.all(items.map((item) => attach(id, item, inline)))).every(Boolean);
}

/** Returns the operations on the files of a draft: the pictures that its Markdown `text` embeds, and the files that `items` lists. */
export function useDraftAttachments(text: string, items: readonly string[] = []): DraftAttachments {
  const t = useText();
  const attach = useAttachDraftFiles();
  const pictures = draftPicturesIn(text);
  return {
    isEmpty: pictures.length + items.length === 0,
    checkComplete: (further = []) => {
      const lost = [...pictures, ...items, ...further].find((item) => draftFile(item) === undefined);
      if (lost !== undefined) toast({ tone: 'bad', message: t.draftFiles.addAgain({ name: draftFileName(lost) }) });
      return lost === undefined;
    },
    attachTo: (id) => {
      void attach(id, items);
      return attach(id, pictures, true);
    },
  };
}
