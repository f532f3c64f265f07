import { api } from '@/bridge/api';
import { saveDownloads } from '@/bridge/window';
import type { Catalogue } from '@/lib/i18n';
import { toast, toastError } from '@/state/toasts';

/** Saves an attachment to a location that the user picks, then shows that location in a toast. */
export function saveAttachment(t: Catalogue, record: string, file: { item: string; name: string; media: string }) {
  saveFileAt(t, api.attachmentUrl(record, file.item), file);
}

/** Is like `saveAttachment` for a file that no record has. */
export function saveFileAt(t: Catalogue, url: string, file: { name: string; media: string }) {
  const extensions = file.name.includes('.') ? [file.name.slice(file.name.lastIndexOf('.') + 1)] : [];
  const dialog = { title: t.attachments.save({ name: file.name }), name: file.name, kind: file.media, extensions };
  saveDownloads(dialog, [url]).then((path) => {
    if (path !== null) toast({ tone: 'good', message: t.attachments.saved({ path }) });
  }, toastError);
}
