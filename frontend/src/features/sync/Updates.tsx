import { Button, Code, Group, Stack } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconAlertTriangle, IconRefresh } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { SoftwareUpdates, UpdateResult } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { updatesQuery } from '@/bridge/updates';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Dialog } from '@/ui/Dialog';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { AddUpdate } from './AddUpdate';
import { UpdateTable } from './UpdateTable';
import { VersionsInUse } from './VersionsInUse';

/** The software updates tab: this device's version and keys, the updates with their actions, and the versions of all devices. */
export function Updates() {
  const t = useText();
  // Commands change the keys and the program without an event.
  const query = useQuery({ ...updatesQuery, refetchOnMount: 'always', refetchOnWindowFocus: 'always' });
  const mayManage = useMay('cluster.manage');
  const [isAdding, { open: startAdding, close: stopAdding }] = useDisclosure();
  const [result, setResult] = useState<UpdateResult | null>(null);
  const action = useAction((request: () => Promise<unknown>) => request(), { onSettled: () => query.refetch() });
  const close = () => {
    stopAdding();
    setResult(null);
  };
  return (
    <>
      <Loaded query={query}>
        {(list) => (
          <>
            <ThisDevice
              list={list}
              revert={() => {
                action.mutate(() => post('/updates/revert').then(setResult));
              }}
            />
            <Section
              title={t.updates.kind.plural}
              action={
                mayManage && (
                  <Button size="xs" variant="default" ml="auto" onClick={startAdding}>
                    {t.updates.kind.create}
                  </Button>
                )
              }
            >
              {list.updates.length === 0 ? (
                <Empty compact title={t.updates.kind.emptyTitle} hint={t.updates.emptyHint} />
              ) : (
                <UpdateTable
                  list={list}
                  mayManage={mayManage}
                  isBusy={action.isPending}
                  run={action.mutate}
                  onInstalled={setResult}
                />
              )}
            </Section>
            <VersionsInUse />
          </>
        )}
      </Loaded>
      <Dialog opened={isAdding} onClose={close} title={t.updates.kind.create}>
        {isAdding && <AddUpdate close={close} />}
      </Dialog>
      <Dialog
        opened={result !== null}
        onClose={close}
        title={result?.replaced === false ? t.updates.installPackage : t.updates.restart}
      >
        <Stack style={{ overflowWrap: 'anywhere' }}>
          <p>{result?.message}</p>
          {result?.command !== undefined && <Code>{result.command}</Code>}
          <Group>
            <Button onClick={close} data-autofocus>
              {t.common.close}
            </Button>
          </Group>
        </Stack>
      </Dialog>
    </>
  );
}

/** Shows what this device runs and whose signatures it trusts, and offers the return to the previous program. */
function ThisDevice({ list, revert }: { list: SoftwareUpdates; revert: () => void }) {
  const t = useText();
  return (
    <Section title={t.updates.thisDevice}>
      <Stack gap="xs" align="flex-start">
        <div>{t.updates.running({ version: list.version, target: list.target })}</div>
        {list.keysError === undefined ? (
          <div className="muted">
            {list.keys.length === 0 ? t.updates.noKeys : t.updates.keys({ keys: list.keys.join(', ') })}
          </div>
        ) : (
          <ToneBadge tone="bad" icon={IconAlertTriangle} label={list.keysError} wrap />
        )}
        {list.restartNeeded && <ToneBadge tone="busy" icon={IconRefresh} label={t.updates.restartNeeded} wrap />}
        {list.canRevert && <ConfirmButton label={t.updates.revert} message={t.updates.revertHint} onConfirm={revert} />}
      </Stack>
    </Section>
  );
}
