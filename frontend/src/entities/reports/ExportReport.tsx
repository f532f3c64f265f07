import { Button, Menu } from '@mantine/core';
import { IconTableExport } from '@tabler/icons-react';
import { saveDownloads } from '@/bridge/window';
import { useText } from '@/state/language';
import { toastDownload } from '@/records/downloadToast';
import { toastError } from '@/state/toasts';
import { DropdownMenu } from '@/ui/dropdowns';

const formats = ['xlsx', 'csv'] as const;
type Format = (typeof formats)[number];

/** A menu that saves a report table as an XLSX or CSV file named after `title`. `address` returns the download URL for a format. */
export function ExportReport({ title, address }: { title: string; address: (format: Format) => string }) {
  const t = useText();
  const save = (format: Format) => {
    const name = `${title.replaceAll('/', '-')}.${format}`;
    saveDownloads({ title: t.records.export, name, kind: t.records.tableFormats[format], extensions: [format] }, [
      address(format),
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
