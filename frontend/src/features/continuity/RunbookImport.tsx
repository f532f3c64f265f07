import { Button, FileButton, Menu } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useRef } from 'react';
import { continuityApi, continuityQueries } from '@/bridge/continuity';
import { savedText } from '@/lib/textEncoding';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { useOpening } from '@/entities/continuity/useCreateAndOpen';

const fileBytesMax = 500_000;

/** Makes a plan of one of the runbooks that are here, or of a file. */
export function FromRunbook() {
  const t = useText();
  const runbooks = useQuery(continuityQueries.runbooks()).data?.runbooks ?? [];
  const make = useOpening(continuityApi.fromRunbook);
  const forget = useRef<() => void>(null);
  const read = async (file: File | null) => {
    if (file === null) return;
    const text = file.size > fileBytesMax ? null : savedText(new Uint8Array(await file.arrayBuffer()));
    forget.current?.();
    if (text === null) toast({ tone: 'bad', sentence: t.continuity.noText });
    else make({ title: file.name.replace(/\.\w+$/, ''), text });
  };
  return (
    <FileButton accept=".md,.markdown,.txt" resetRef={forget} onChange={(file) => void read(file).catch(toastError)}>
      {(choosing) => (
        <Menu position="bottom-end">
          <Menu.Target>
            <Button variant="default">{t.continuity.fromRunbook}</Button>
          </Menu.Target>
          <Menu.Dropdown mah="70vh" style={{ overflowY: 'auto' }}>
            <Menu.Item {...choosing}>{t.continuity.fromFile}</Menu.Item>
            <Menu.Divider />
            {runbooks.map(({ path, title }) => (
              <Menu.Item
                key={path}
                onClick={() => {
                  make({ path });
                }}
              >
                {title}
              </Menu.Item>
            ))}
          </Menu.Dropdown>
        </Menu>
      )}
    </FileButton>
  );
}
