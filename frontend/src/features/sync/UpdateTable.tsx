import { Button, Group } from '@mantine/core';
import { IconAlertTriangle, IconBan, IconCircleCheck, IconClock, IconDownload, IconHistory } from '@tabler/icons-react';
import type { SoftwareUpdate, SoftwareUpdates, UpdateResult } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { useText } from '@/state/language';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { RelativeTime } from '@/ui/RelativeTime';
import { ToneBadge } from '@/ui/badges';
import { Table } from '@/ui/Table';
import classes from './sync.module.css';

const badges = {
  ready: { tone: 'good', icon: IconCircleCheck },
  downloading: { tone: 'busy', icon: IconDownload },
  available: { tone: 'busy', icon: IconDownload },
  waiting: { tone: 'idle', icon: IconClock },
  untrusted: { tone: 'bad', icon: IconAlertTriangle },
  withdrawn: { tone: 'risk', icon: IconBan },
  installed: { tone: 'idle', icon: IconCircleCheck },
  older: { tone: 'idle', icon: IconHistory },
  unsuitable: { tone: 'idle', icon: IconBan },
} as const;

interface UpdateTableProps {
  list: SoftwareUpdates;
  mayManage: boolean;
  isBusy: boolean;
  /** sends a request, reports its failure and reloads the list */
  run: (request: () => Promise<unknown>) => void;
  onInstalled: (result: UpdateResult) => void;
}

/** Lists the updates with their status on this device. */
export function UpdateTable(props: UpdateTableProps) {
  const t = useText();
  return (
    <Table
      className={classes.table}
      label={t.updates.kind.plural}
      variant="multiline"
      columns={[
        { label: t.settings.version },
        { label: t.sync.state },
        { label: t.updates.added },
        { label: t.common.actions, hidden: true },
      ]}
      rows={props.list.updates.map((update) => ({
        key: update.id,
        cells: [
          <>
            <b>{update.version}</b>
            <div>{update.packages.map(({ target }) => target).join(', ')}</div>
            <div className="muted" style={{ whiteSpace: 'pre-line' }}>
              {update.notes}
            </div>
          </>,
          <>
            <ToneBadge {...badges[update.status]} label={t.updates.status[update.status]} wrap />
            <div className="muted">{update.message}</div>
          </>,
          <>
            <RelativeTime at={update.added} />
            <div className="muted">{update.addedBy?.title}</div>
          </>,
          <Actions {...props} update={update} />,
        ],
      }))}
    />
  );
}

function Actions({ update, list, mayManage, isBusy, run, onInstalled }: UpdateTableProps & { update: SoftwareUpdate }) {
  const t = useText();
  const path = { id: update.id };
  return (
    <Group gap={6} justify="flex-end">
      {update.status === 'available' && (
        <Button
          size="xs"
          loading={isBusy}
          onClick={() => {
            run(() => post('/updates/{id}/download', { path }));
          }}
        >
          {t.updates.download({ version: update.version })}
        </Button>
      )}
      {update.status === 'ready' && !list.restartNeeded && (
        <Button
          size="xs"
          loading={isBusy}
          onClick={() => {
            run(() => post('/updates/{id}/install', { path }).then(onInstalled));
          }}
        >
          {(list.packaged ? t.updates.savePackage : t.updates.install)({ version: update.version })}
        </Button>
      )}
      {update.status === 'waiting' && !list.restartNeeded && (
        <ConfirmButton
          label={t.updates.installAnyway}
          objectName={update.version}
          message={t.updates.installAnywayHint}
          onConfirm={() => {
            run(() => post('/updates/{id}/install', { path, query: { anyway: true } }).then(onInstalled));
          }}
        />
      )}
      {mayManage && update.status !== 'withdrawn' && (
        <ConfirmButton
          danger
          variant="subtle"
          label={t.updates.withdraw}
          objectName={update.version}
          message={t.updates.withdrawHint({ version: update.version })}
          onConfirm={() => {
            run(() => post('/updates/{id}/withdraw', { path }));
          }}
        />
      )}
    </Group>
  );
}
