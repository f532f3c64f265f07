import { api } from '@/bridge/api';
import { useLanguage, useText } from '@/state/language';
import { buildReaderLocale } from '@/records/pdf/readerLocale';
import { savePdf } from '@/records/pdf/savePdf';

/** Returns a function that saves a receipt as a PDF. */
export function useReceiptPdf(): (receipt: { id: string; title: string }) => Promise<void> {
  const t = useText();
  const language = useLanguage();
  return ({ id, title }) => savePdf(t, title, api.receiptUrl(id, buildReaderLocale(t, language)));
}
