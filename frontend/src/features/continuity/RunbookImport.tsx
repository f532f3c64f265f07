import { Button, FileButton, Menu } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useRef } from 'react';
import { continuityApi, continuityQueries } from '@/bridge/continuity';
import { decodeTextFile } from '@/lib/textEncoding';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { useCreateAndOpen } from '@/entities/continuity/useCreateAndOpen';
import { DropdownMenu } from '@/ui/dropdowns';

const maxFileBytes = 500_000;

/**
 * A menu that creates a plan from a published runbook or an uploaded text file, then opens it. A file that is too large or is not text is
 * refused.
 */
export function RunbookImport() {
  const t = useText();
  const runbooks = useQuery(continuityQueries.runbooks()).data?.runbooks ?? [];
  const createPlan = useCreateAndOpen(continuityApi.fromRunbook);
  const resetFileInput = useRef<() => void>(null);
  const importFile = async (file: File | null) => {
    if (file === null) return;
    const text = file.size > maxFileBytes ? null : decodeTextFile(new Uint8Array(await file.arrayBuffer()));
    resetFileInput.current?.();
    if (text === null) toast({ tone: 'bad', message: t.continuity.noText });
    else createPlan({ title: file.name.replace(/\.\w+$/, ''), text });
  };
  return (
    <FileButton
      accept=".md,.markdown,.txt"
      resetRef={resetFileInput}
      onChange={(file) => void importFile(file).catch(toastError)}
    >
      {(pickerProps) => (
        <DropdownMenu position="bottom-end" button={<Button variant="default">{t.continuity.fromRunbook}</Button>}>
          <Menu.Dropdown mah="70vh" style={{ overflowY: 'auto' }}>
            <Menu.Item {...pickerProps}>{t.continuity.fromFile}</Menu.Item>
            <Menu.Divider />
            {runbooks.map(({ path, title }) => (
              <Menu.Item
                key={path}
                onClick={() => {
                  createPlan({ path });
                }}
              >
                {t.term(title)}
              </Menu.Item>
            ))}
          </Menu.Dropdown>
        </DropdownMenu>
      )}
    </FileButton>
  );
}
