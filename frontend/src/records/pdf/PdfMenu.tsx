import { Menu } from '@mantine/core';
import { IconPrinter } from '@tabler/icons-react';
import { api } from '@/bridge/api';
import type { RecordView } from '@/bridge/api.gen';
import { printPage } from '@/bridge/window';
import { siteZone } from '@/lib/zone';
import { useLanguage, useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { IconButton } from '@/ui/buttons';
import { DropdownMenu } from '@/ui/dropdowns';
import { useKind } from '../kinds';
import { numberOf } from '../links';
import { savePdf } from './savePdf';

/** A menu to save a record as a PDF, with or without internal notes, or to print it. */
export function PdfMenu({ record }: { record: RecordView }) {
  const t = useText();
  const language = useLanguage();
  const { detail } = useKind(record.kind);
  const save = (notes: boolean) => {
    void savePdf(
      t,
      `${numberOf(record)} ${record.title}`,
      api.pdfUrl(record.id, { language, zone: siteZone(), notes }),
    );
  };
  const discussed = detail?.traits.includes('discussed') === true;
  const actions = [
    { label: t.pdf.save, run: () => save(false) },
    ...(discussed ? [{ label: t.pdf.withNotes, run: () => save(true) }] : []),
    { label: t.shortcuts.print, run: printPage },
  ];
  useShortcuts(actions.map(({ label, run }) => ({ keys: '', label, group: 'ticket', run })));
  return (
    <DropdownMenu
      position="bottom-end"
      button={
        <IconButton aria-label={t.pdf.title} title={t.pdf.title}>
          <IconPrinter size={18} stroke={1.5} />
        </IconButton>
      }
    >
      <Menu.Dropdown>
        {actions.map(({ label, run }) => (
          <Menu.Item key={label} onClick={run}>
            {label}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </DropdownMenu>
  );
}
