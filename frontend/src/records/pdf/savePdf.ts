import { saveDownloads } from '@/bridge/window';
import type { Catalogue } from '@/lib/i18n';
import { toast, toastError } from '@/state/toasts';

/** Characters that no system takes in the name of a file. */
const notInNames = /[<>:"/\\|?*~]/g;

/** Saves a document that the program writes. */
export async function savePaper(
  t: Catalogue,
  name: string,
  address: string,
  as: 'pdf' | 'html' | 'xlsx' | 'csv' | 'zip' = 'pdf',
): Promise<void> {
  const file = `${name.replace(notInNames, ' ').replace(/\s+/g, ' ').trim()}.${as}`;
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
