import { Button, Menu } from '@mantine/core';
import { IconTableExport } from '@tabler/icons-react';
import { api } from '@/bridge/api';
import { saveDownloads } from '@/bridge/window';
import { siteZone } from '@/lib/zone';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { toastDownload } from '@/records/downloadToast';
import { toastError } from '@/state/toasts';
import { DropdownMenu } from '@/ui/dropdowns';
import { useAllKinds } from '../kinds';
import type { RecordColumn } from './columns';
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
  const save = (format: (typeof formats)[number]) => {
    // An import needs a number or kind column to identify the kind of a CSV row. A workbook names it on the sheet.
    const identifiesKind = format !== 'csv' || columns.some((column) => column.id === 'number' || column.id === 'kind');
    const exportable = columns.filter((column) => column.screenOnly !== true);
    const written = identifiesKind ? exportable : [...exportable, { id: 'kind', label: t.tickets.kind }];
    const words = known.flatMap((kind) => exportWords(t, kind.detail, kind.texts(t).singular));
    const address = api.exportUrl({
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
    const name = `${title}.${format}`;
    saveDownloads({ title: t.records.export, name, kind: t.records.tableFormats[format], extensions: [format] }, [
      address,
    ])
      .then((path) => {
        toastDownload(t, path);
      })
      .catch(toastError);
  };
  return (
    <DropdownMenu
      position="bottom-end"
      button={
        <Button variant="subtle" color="gray" leftSection={<IconTableExport size={16} stroke={1.5} aria-hidden />}>
          {t.records.export}
        </Button>
      }
    >
      <Menu.Dropdown>
        {formats.map((format) => (
          <Menu.Item
            key={format}
            onClick={() => {
              save(format);
            }}
          >
            {t.records.tableFormats[format]}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </DropdownMenu>
  );
}
