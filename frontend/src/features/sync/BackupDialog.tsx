import { Button, Group, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconCircleCheck } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Backup } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { chooseFile, inWindow } from '@/bridge/window';
import { formatFileSize } from '@/lib/fileSize';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { ToneBadge } from '@/ui/badges';
import { Form, useForm } from '@/ui/Form';

interface BackupDialogProps {
  opened: boolean;
  /** The suggested path of the backup file. */
  file: string;
  keyMissing: boolean;
  close: () => void;
  createKey: () => void;
}

/**
 * Writes a verified backup to a path that the user chooses, starting from `file`. If there is no recovery key, it
 * writes no backup and offers to create the key instead.
 */
export function BackupDialog({ opened, file, keyMissing, close, createKey }: BackupDialogProps) {
  const t = useText();
  return (
    <Dialog opened={opened} onClose={close} title={t.clusterHealth.backupTitle}>
      {keyMissing ? (
        <>
          <p>{t.clusterHealth.keyFirst}</p>
          <Group mt="lg">
            <Button onClick={createKey} data-autofocus>
              {t.clusterHealth.createKey}
            </Button>
            <Button variant="default" onClick={close}>
              {t.common.cancel}
            </Button>
          </Group>
        </>
      ) : (
        <BackupForm suggestedPath={file} close={close} />
      )}
    </Dialog>
  );
}

/** Asks for a file path, has the program write a backup there, then shows its size and path. */
function BackupForm({ suggestedPath, close }: { suggestedPath: string; close: () => void }) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const [file, setFile] = useInputState(suggestedPath);
  const [result, setResult] = useState<Backup | null>(null);
  const form = useForm(async () => {
    setResult(await api.backUp(file.trim()));
    await client.invalidateQueries({ queryKey: keys.clusterHealth });
  });
  const choose = () => {
    const name = file.split(/[\\/]/).at(-1) ?? '';
    chooseFile({ title: t.clusterHealth.backupTitle, name, kind: t.clusterHealth.kind, extensions: ['age'] }).then(
      (path) => {
        if (path !== null) setFile(path);
      },
      toastError,
    );
  };
  if (result !== null) {
    return (
      <div role="status">
        <ToneBadge
          tone="good"
          icon={IconCircleCheck}
          label={t.clusterHealth.done({ size: formatFileSize(result.bytes, language), files: result.files })}
          wrap
        />
        <p className="muted mono" style={{ overflowWrap: 'anywhere' }}>
          {result.file}
        </p>
        <Group mt="lg">
          <Button onClick={close} data-autofocus>
            {t.clusterHealth.keyDone}
          </Button>
        </Group>
      </div>
    );
  }
  return (
    <Form form={form} disabled={file.trim() === ''} submitLabel={t.clusterHealth.start} onCancel={close}>
      <p className="muted">{t.clusterHealth.backupHint}</p>
      <TextInput
        label={t.clusterHealth.file}
        description={t.clusterHealth.fileHint}
        value={file}
        onChange={setFile}
        required
        withAsterisk={false}
        disabled={form.pending}
        data-autofocus
        spellCheck={false}
      />
      {inWindow() && (
        <Button mr="auto" size="compact-sm" variant="subtle" onClick={choose} disabled={form.pending}>
          {t.clusterHealth.choose}
        </Button>
      )}
      {form.pending && (
        <p className="muted" role="status">
          {t.clusterHealth.working}
        </p>
      )}
    </Form>
  );
}
