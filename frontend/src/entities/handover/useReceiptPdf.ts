import { api } from '@/bridge/api';
import { useLanguage, useText } from '@/state/language';
import { readerOf } from '@/records/pdf/readerLocale';
import { savePaper } from '@/records/pdf/savePdf';

/** Returns a function that saves a receipt as a PDF. */
export function useReceiptPaper(): (receipt: { id: string; title: string }) => Promise<void> {
  const t = useText();
  const language = useLanguage();
  return ({ id, title }) => savePaper(t, title, api.receiptUrl(id, readerOf(t, language)));
}
