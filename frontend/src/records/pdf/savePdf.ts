import { saveDownloads } from '@/bridge/window';
import type { Catalogue } from '@/lib/i18n';
import { toast, toastError } from '@/state/toasts';

/** Characters that are not portable in file names. */
const invalidFileNameChars = /[<>:"/\\|?*~]/g;

/** Saves a document that the server generates, a PDF by default. */
export async function savePdf(
  t: Catalogue,
  name: string,
  address: string,
  as: 'pdf' | 'html' | 'xlsx' | 'csv' | 'zip' = 'pdf',
): Promise<void> {
  const file = `${name.replace(invalidFileNameChars, ' ').replace(/\s+/g, ' ').trim()}.${as}`;
  try {
    const where = await saveDownloads(
      { title: as === 'pdf' ? t.papers.save : t.common.save, name: file, kind: as.toUpperCase(), extensions: [as] },
      [address],
    );
    if (where !== null) toast({ tone: 'good', sentence: t.exchange.exported(where) });
  } catch (error) {
    toastError(error);
  }
}
