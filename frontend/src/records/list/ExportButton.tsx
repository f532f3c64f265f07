import { api } from '@/bridge/api';
import { siteZone } from '@/lib/zone';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useAllKinds } from '../kinds';
import type { RecordColumn } from './columns';
import { ExportMenu } from './ExportMenu';
import { exportWords } from './exportWords';

interface ExportButtonProps {
  title: string;
  kinds: readonly string[];
  /** the list's query parameters */
  request: Record<string, string | string[]>;
  columns: readonly RecordColumn[];
}

const formats = ['xlsx', 'csv', 'pdf'] as const;

/** Exports the whole filtered list with its visible columns as XLSX, CSV or PDF. It is hidden from those who may not. */
export function ExportButton({ title, kinds, request, columns }: ExportButtonProps) {
  const t = useText();
  const language = useLanguage();
  const known = useAllKinds().filter((kind) => kinds.includes(kind.kind));
  const mayExport = useMay('list.export');
  if (!mayExport) return null;
  const address = (format: (typeof formats)[number]) => {
    // An import needs a number or kind column to identify the kind of a CSV row. A workbook names it on the sheet.
    const identifiesKind = format !== 'csv' || columns.some((column) => column.id === 'number' || column.id === 'kind');
    const exportable = columns.filter((column) => column.screenOnly !== true);
    const written = identifiesKind ? exportable : [...exportable, { id: 'kind', label: t.tickets.kind }];
    const words = known.flatMap((kind) => exportWords(t, kind.detail, kind.texts(t).singular));
    return api.exportUrl({
      ...request,
      title,
      language,
      zone: siteZone(),
      words: [...new Set(words)],
      kind: kinds,
      format,
      columns: written.map((column) => column.id),
      headings: written.map((column) => column.label),
    });
  };
  return <ExportMenu title={title} formats={formats} address={address} />;
}
