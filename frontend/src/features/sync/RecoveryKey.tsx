import { Button, Checkbox, Group } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { Dialog } from '@/ui/Dialog';
import { Secret } from '@/ui/Secret';

/**
 * A dialog that creates the site's recovery key, or replaces it after a warning, and cannot be closed until the user confirms having
 * written the key down. After a reload, `RecoverySecrets` shows it instead.
 */
export function RecoveryKey({ opened, replacing, close }: { opened: boolean; replacing: boolean; close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const [key, setKey] = useState('');
  const [written, setWritten] = useInputState(false);
  const createKey = useAction(async () => {
    const created = await api.createRecoveryKey();
    setWritten(false);
    setKey(created.key);
    await client.invalidateQueries({ queryKey: keys.clusterHealth });
  });
  const confirmSaved = () => {
    api.confirmSecretsSaved().then(() => {
      setKey('');
      close();
    }, toastError);
  };
  const hasKey = key !== '';
  return (
    <Dialog
      opened={opened}
      onClose={hasKey ? confirmSaved : close}
      title={hasKey ? t.clusterHealth.keyTitle : t.clusterHealth.createKey}
      closeOnEscape={!hasKey}
      closeOnClickOutside={!hasKey}
      withCloseButton={!hasKey}
      size="lg"
    >
      <p className="muted">{t.clusterHealth.keyHint}</p>
      {hasKey ? (
        <>
          <Secret label={t.clusterHealth.key} value={key} />
          <p className="muted">{t.clusterHealth.keyKeep}</p>
          <Checkbox mt="md" label={t.clusterHealth.written} checked={written} onChange={setWritten} data-autofocus />
          <Group mt="lg">
            <Button onClick={confirmSaved} disabled={!written}>
              {t.clusterHealth.keyDone}
            </Button>
          </Group>
        </>
      ) : (
        <>
          {replacing && <p>{t.clusterHealth.confirmNewKey}</p>}
          <Group mt="lg">
            <Button onClick={createKey.run} loading={createKey.isPending} data-autofocus>
              {replacing ? t.clusterHealth.newKey : t.clusterHealth.createKey}
            </Button>
            <Button variant="default" onClick={close}>
              {t.common.cancel}
            </Button>
          </Group>
        </>
      )}
    </Dialog>
  );
}
