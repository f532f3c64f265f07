import { Button, Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { BackupStatus } from '@/bridge/api.gen';
import { loaderOf, post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Dialog } from '@/ui/Dialog';
import { RelativeTime } from '@/ui/RelativeTime';
import { BackupScheduleForm } from './BackupScheduleForm';
import classes from './clusterHealth.module.css';
import { Fact } from './Fact';
import { StoredBackups } from './StoredBackups';

const statusKey = [...keys.syncAll, 'backup-schedule'];

interface ScheduledBackupsProps {
  isNode: boolean;
  editing: boolean;
  setEditing: (editing: boolean) => void;
}

/** The row of the recovery facts that shows and controls this device's scheduled backups. */
export function ScheduledBackups({ isNode, editing, setEditing }: ScheduledBackupsProps) {
  const t = useText();
  const client = useQueryClient();
  const { data: status } = useQuery({ queryKey: statusKey, queryFn: loaderOf('/backups/schedule', {}) });
  if (status === undefined) return null;
  const show = (next: BackupStatus) => {
    client.setQueryData(statusKey, next);
  };
  const close = () => {
    setEditing(false);
  };
  return (
    <Fact
      name={t.backups.title}
      action={
        <Button
          variant="default"
          size="compact-sm"
          onClick={() => {
            setEditing(true);
          }}
        >
          {status.enabled ? t.errorActions.backupSchedule : t.backups.setUp}
        </Button>
      }
    >
      {status.enabled ? <ActiveSchedule status={status} onChange={show} /> : t.backups.off}
      <Dialog opened={editing} onClose={close} title={t.backups.title} size="lg">
        {!isNode && <p>{t.backups.notANode}</p>}
        {editing && (
          <BackupScheduleForm
            status={status}
            onCancel={close}
            onSaved={(next) => {
              show(next);
              close();
            }}
          />
        )}
      </Dialog>
    </Fact>
  );
}

/** Shows the target and the next run, with buttons to run it now, list the backups and turn the schedule off. */
function ActiveSchedule({ status, onChange }: { status: BackupStatus; onChange: (status: BackupStatus) => void }) {
  const t = useText();
  const [listing, { open: startListing, close: stopListing }] = useDisclosure();
  return (
    <>
      {t.backups.interval({ hours: status.schedule.everyHours })} · <NextRun status={status} />
      <div className={`muted mono ${classes.file ?? ''}`}>{status.schedule.target.location}</div>
      <Group gap="xs" my={6}>
        <Button
          variant="default"
          size="compact-sm"
          loading={status.running}
          onClick={() => {
            post('/backups/run').then(onChange, toastError);
          }}
        >
          {t.backups.run}
        </Button>
        <Button variant="default" size="compact-sm" onClick={startListing}>
          {t.backups.list}
        </Button>
        <ConfirmButton
          variant="default"
          size="compact-sm"
          label={t.backups.turnOff}
          message={t.backups.turnOffHint}
          onConfirm={() => {
            post('/backups/disable').then(onChange, toastError);
          }}
        />
      </Group>
      <Dialog opened={listing} onClose={stopListing} title={t.backups.stored} size="xl">
        {listing && <StoredBackups />}
      </Dialog>
    </>
  );
}

/** Says that a backup is running, or when the next one starts. */
function NextRun({ status }: { status: BackupStatus }) {
  const t = useText();
  const now = useNow();
  if (status.next === undefined || status.next === null) return <>{t.clusterHealth.working}</>;
  if (Date.parse(status.next) <= now.valueOf() + 60_000) return <>{t.backups.due}</>;
  return (
    <>
      {status.problem === '' ? t.backups.next : t.backups.nextAfterProblem} <RelativeTime at={status.next} />
    </>
  );
}
