import { Button, Code, CopyButton, Group } from '@mantine/core';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Device } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import classes from './sync.module.css';

/** Gives the command that makes a node which a recovery left behind a node again, with an invite in it. */
export function TakeBack({ device, close }: { device: Device | null; close: () => void }) {
  const t = useText();
  return (
    <Dialog opened={device !== null} onClose={close} title={device === null ? '' : t.standing.backTitle(device.name)}>
      {device !== null && <Steps key={device.id} device={device} close={close} />}
    </Dialog>
  );
}

function Steps({ device, close }: { device: Device; close: () => void }) {
  const t = useText();
  const [command, setCommand] = useState('');
  const [busy, setBusy] = useState(false);
  const make = () => {
    setBusy(true);
    api
      .invite({ role: 'node' })
      .then((invite) => {
        setCommand(`holdfast rejoin ${invite.text ?? ''}`);
      }, toastError)
      .finally(() => {
        setBusy(false);
      });
  };
  return (
    <>
      <p>{command === '' ? t.standing.backWhy : t.standing.backDo(device.name)}</p>
      {command !== '' && (
        <Code block mt="sm" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
          {command}
        </Code>
      )}
      {command !== '' && <p className={`muted ${classes.after ?? ''}`}>{t.standing.backFolder}</p>}
      <Group mt="lg">
        {command === '' ? (
          <Button onClick={make} loading={busy} data-autofocus>
            {t.standing.backMake}
          </Button>
        ) : (
          <CopyButton value={command}>
            {({ copied, copy }) => <Button onClick={copy}>{copied ? t.common.copied : t.common.copy}</Button>}
          </CopyButton>
        )}
        <Button variant="default" onClick={close}>
          {command === '' ? t.common.cancel : t.sync.done}
        </Button>
      </Group>
    </>
  );
}
