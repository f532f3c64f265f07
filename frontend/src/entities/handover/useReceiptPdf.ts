import { api } from '@/bridge/api';
import { siteZone } from '@/lib/zone';
import { useLanguage, useText } from '@/state/language';
import { savePdf } from '@/records/pdf/savePdf';

/** Returns a function that saves a receipt as a PDF. */
export function useReceiptPdf(): (receipt: { id: string; title: string }) => Promise<void> {
  const t = useText();
  const language = useLanguage();
  return ({ id, title }) => savePdf(t, title, api.receiptUrl(id, { language, zone: siteZone() }));
}
