import { saveDownloads } from '@/bridge/window';
import type { Catalogue } from '@/lib/i18n';
import { toastDownload } from '@/records/downloadToast';
import { toastError } from '@/state/toasts';

/** Characters that are not portable in file names. */
const invalidFileNameChars = /[<>:"/\\|?*~]/g;

/** Downloads a document, a PDF by default, under a sanitised file name. The saved path or the error is shown as a toast. */
export async function savePdf(
  t: Catalogue,
  name: string,
  address: string,
  as: 'pdf' | 'html' | 'xlsx' | 'csv' | 'zip' | 'ics' = 'pdf',
): Promise<void> {
  const file = `${name.replace(invalidFileNameChars, ' ').replace(/\s+/g, ' ').trim()}.${as}`;
  try {
    const path = await saveDownloads(
      { title: as === 'pdf' ? t.pdf.save : t.common.save, name: file, kind: as.toUpperCase(), extensions: [as] },
      [address],
    );
    toastDownload(t, path);
  } catch (error) {
    toastError(error);
  }
}
