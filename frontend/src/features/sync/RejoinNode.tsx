import { Button, Code, Group } from '@mantine/core';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Device } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { CopyTextButton } from '@/ui/CopyTextButton';
import { Dialog } from '@/ui/Dialog';
import classes from './sync.module.css';

/** Generates the command, including an invite, that lets a node left behind by a recovery rejoin the cluster. */
export function RejoinNode({ device, close }: { device: Device; close: () => void }) {
  const t = useText();
  const [command, setCommand] = useState('');
  const createCommand = useAction(async () => {
    const invite = await api.invite({ role: 'node' });
    setCommand(`holdfast rejoin ${invite.text ?? ''}`);
  });
  return (
    <Dialog opened onClose={close} title={t.deviceSites.rejoinTitle({ name: device.name })}>
      <p>{command === '' ? t.deviceSites.rejoinHint : t.deviceSites.rejoinSteps({ name: device.name })}</p>
      {command !== '' && (
        <Code block mt="sm" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
          {command}
        </Code>
      )}
      {command !== '' && <p className={`muted ${classes.after ?? ''}`}>{t.deviceSites.rejoinFolder}</p>}
      <Group mt="lg">
        {command === '' ? (
          <Button onClick={createCommand.run} loading={createCommand.isPending} data-autofocus>
            {t.deviceSites.createCommand}
          </Button>
        ) : (
          <CopyTextButton variant="filled" value={command} />
        )}
        <Button variant="default" onClick={close}>
          {command === '' ? t.common.cancel : t.sync.done}
        </Button>
      </Group>
    </Dialog>
  );
}
