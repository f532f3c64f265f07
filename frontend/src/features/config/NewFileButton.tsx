import { Button, TextInput } from '@mantine/core';
import { useDisclosure, useInputState } from '@mantine/hooks';
import { IconPlus } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { configPathFor, normaliseConfigPath } from '@/lib/configPath';
import { useText } from '@/state/language';
import { NamingDialog } from './NamingDialog';
import { useOpenFile } from './useOpenFile';

const pathPattern = /^([a-z0-9_-]+\/)*[a-z0-9_.-]+\.(yaml|md)$/;

/**
 * Asks for a new file's name in `folder`, or for its whole path if `folder` is empty. A valid, unused path opens the code editor; the file
 * is not created until it is saved.
 */
export function NewFileButton({ label, folder }: { label: string; folder: string }) {
  const t = useText();
  const open = useOpenFile();
  const files = useQuery(queries.config()).data?.files ?? [];
  const [isAsking, { open: startAsking, close }] = useDisclosure();
  const [typed, setTyped] = useInputState('');
  const asksForPath = folder === '';
  const path = asksForPath ? normaliseConfigPath(typed) : configPathFor(folder, typed);
  const [invalid, taken] = asksForPath
    ? [t.config.invalidPath, t.config.fileExists]
    : [t.config.invalidName, t.config.nameExists];
  const error = !pathPattern.test(path) ? invalid : files.some((file) => file.path === path) ? taken : undefined;
  return (
    <>
      <Button variant="default" leftSection={<IconPlus size={14} stroke={1.5} aria-hidden />} onClick={startAsking}>
        {label}
      </Button>
      <NamingDialog
        opened={isAsking}
        title={label}
        error={error}
        onContinue={() => {
          open(path, 1);
        }}
        onClose={close}
      >
        {(shownError) => (
          <TextInput
            {...(asksForPath
              ? { label: t.config.newFilePath, placeholder: t.config.newFileHint }
              : { label: t.common.name })}
            value={typed}
            autoComplete="off"
            spellCheck={false}
            error={shownError}
            onChange={setTyped}
          />
        )}
      </NamingDialog>
    </>
  );
}
