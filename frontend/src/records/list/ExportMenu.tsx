import { Button, Menu } from '@mantine/core';
import { IconTableExport } from '@tabler/icons-react';
import { saveDownloads } from '@/bridge/window';
import { useText } from '@/state/language';
import { toastDownload } from '@/records/downloadToast';
import { toastError } from '@/state/toasts';
import { DropdownMenu } from '@/ui/dropdowns';

interface ExportMenuProps<Format> {
  title: string;
  formats: readonly Format[];
  /** returns the download URL for a format */
  address: (format: Format) => string;
}

/** A menu that saves a table in one of several formats, as a file named after `title`. */
export function ExportMenu<Format extends 'xlsx' | 'csv' | 'pdf'>({
  title,
  formats,
  address,
}: ExportMenuProps<Format>) {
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
