import { Button, Menu } from '@mantine/core';
import { IconTableExport } from '@tabler/icons-react';
import { useState } from 'react';
import type { DocumentQuery } from '@/bridge/governance';
import { savePdf } from '@/records/pdf/savePdf';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { afterEdits } from '@/state/undo';
import { DropdownMenu } from '@/ui/dropdowns';

const formats = ['pdf', 'xlsx', 'csv'] as const;

/** A menu that saves a governance document as a file named after `title`. It renders nothing if the user may not export. */
export function DocumentExport({ title, address }: { title: string; address: (query: DocumentQuery) => string }) {
  const t = useText();
  const language = useLanguage();
  const mayExport = useMay('list.export');
  const [restricted, setRestricted] = useState(false);
  if (!mayExport) return null;
  return (
    <DropdownMenu
      position="bottom-end"
      button={
        <Button variant="default" leftSection={<IconTableExport size={16} stroke={1.5} aria-hidden />}>
          {t.records.export}
        </Button>
      }
    >
      <Menu.Dropdown>
        {formats.map((format) => (
          <Menu.Item
            key={format}
            onClick={() => {
              afterEdits(() => void savePdf(t, title, address({ format, language, restricted }), format));
            }}
          >
            {t.records.tableFormats[format]}
          </Menu.Item>
        ))}
        <Menu.Divider />
        <Menu.CheckboxItem checked={restricted} onChange={setRestricted}>
          {t.governance.packRestricted}
        </Menu.CheckboxItem>
      </Menu.Dropdown>
    </DropdownMenu>
  );
}
