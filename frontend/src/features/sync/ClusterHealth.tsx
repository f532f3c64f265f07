import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate, useRouterState } from '@tanstack/react-router';
import { type ReactNode, useState } from 'react';
import type { ClusterHealth as CareFacts, HealthReport, Members } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
import { FailedJobs } from './BackgroundJobs';
import { BackupDialog } from './BackupDialog';
import classes from './clusterHealth.module.css';
import { Fact } from './Fact';
import { FailedChecks } from './FailedChecks';
import { HealthProblems } from './HealthProblems';
import { withReportedHealth } from './healthReport';
import { RecoveryKey } from './RecoveryKey';
import { ScheduledBackups } from './ScheduledBackups';
import { useOtherProblems } from './useOtherProblems';

export type HealthDialog = 'backup' | 'schedule' | 'key' | null;

interface ClusterHealthProps {
  openTab: (tab: 'waiting' | 'members' | 'invites' | 'devices' | 'decisions') => void;
  /** Rendered below the failed checks, instead of the disaster recovery section. */
  children?: ReactNode;
}

/**
 * Shows the failed health checks of this device and the nodes, the state of disaster recovery (nodes, past recoveries, recovery key and last
 * backup), and any renumbered records. Users who may manage the cluster can start a backup and create or replace the recovery key.
 */
export function ClusterHealth({ openTab, children }: ClusterHealthProps) {
  const t = useText();
  const health = useQuery(queries.clusterHealth());
  const members = useQuery(queries.members());
  const { report, checkCount, jobs } = useOtherProblems(health.data);
  const navigate = useNavigate();
  const asksForBackup = useRouterState({ select: ({ location }) => location.searchStr.includes('open=backup') });
  const asksForSchedule = useRouterState({ select: ({ location }) => location.searchStr.includes('open=schedule') });
  const [open, setOpen] = useState<HealthDialog>(asksForBackup ? 'backup' : asksForSchedule ? 'schedule' : null);
  return (
    <>
      <FailedChecks
        checks={health.data?.checks ?? []}
        mayManage={health.data?.mayManage ?? false}
        mayCreateKey={health.data?.makesKeys ?? false}
        openTab={openTab}
        open={(dialog) => {
          // The schedule's form is a part of the recovery section.
          if (dialog === 'schedule' && children !== undefined)
            void navigate({ to: '/administration/system', search: { tab: 'backups', open: dialog } });
          else setOpen(dialog);
        }}
        recheck={() => void health.refetch()}
      />
      {report !== undefined && checkCount > 0 && <HealthProblems report={report} />}
      <FailedJobs jobs={jobs} />
      {children ?? (
        <Section title={t.clusterHealth.title} hint={t.clusterHealth.hint}>
          <Loaded query={health} lines={4}>
            {(facts) => (
              <dl className={classes.facts}>
                <Fact
                  name={t.clusterHealth.health}
                  action={
                    <Button variant="default" size="compact-sm" onClick={() => void navigate({ to: '/settings' })}>
                      {t.errorActions.check}
                    </Button>
                  }
                >
                  <CheckSummary checks={facts.checks} otherProblems={checkCount + jobs.length} />
                </Fact>
                <Fact
                  name={t.clusterHealth.nodes}
                  action={
                    <Button
                      variant="default"
                      size="compact-sm"
                      onClick={() => {
                        openTab('members');
                      }}
                    >
                      {t.clusterHealth.seeNodes}
                    </Button>
                  }
                >
                  <NodeSummary members={members.data} report={report} />
                </Fact>
                <Fact name={t.clusterHealth.recoveries}>
                  <RecoveryHistory recoveries={facts.recoveries} />
                </Fact>
                <Fact
                  name={t.clusterHealth.key}
                  action={
                    facts.makesKeys &&
                    facts.mayManage && (
                      <Button
                        variant="default"
                        size="compact-sm"
                        onClick={() => {
                          setOpen('key');
                        }}
                      >
                        {facts.recoveryKey === null ? t.clusterHealth.createKey : t.clusterHealth.newKey}
                      </Button>
                    )
                  }
                >
                  {facts.recoveryKey === null ? (
                    t.clusterHealth.noKey
                  ) : (
                    <>
                      {t.clusterHealth.keyCreated} <RelativeTime at={facts.recoveryKey} />
                    </>
                  )}
                  {!facts.makesKeys && <span className="muted"> · {t.clusterHealth.keyElsewhere}</span>}
                </Fact>
                <Fact
                  name={t.clusterHealth.backup}
                  action={
                    facts.mayManage && (
                      <Button
                        variant="default"
                        size="compact-sm"
                        onClick={() => {
                          setOpen('backup');
                        }}
                      >
                        {t.clusterHealth.backUp}
                      </Button>
                    )
                  }
                >
                  <LastBackup facts={facts} />
                </Fact>
                {facts.mayManage && (
                  <ScheduledBackups
                    isNode={facts.node}
                    editing={open === 'schedule' && facts.recoveryKey !== null}
                    setEditing={(editing) => {
                      setOpen(editing ? 'schedule' : null);
                    }}
                  />
                )}
              </dl>
            )}
          </Loaded>
        </Section>
      )}
      <RenumberedRecords />
      {health.data !== undefined && (
        <BackupDialog
          opened={open === 'backup' || (open === 'schedule' && health.data.recoveryKey === null)}
          file={health.data.backupFile}
          keyMissing={health.data.recoveryKey === null}
          close={() => {
            setOpen(null);
          }}
          createKey={() => {
            setOpen('key');
          }}
        />
      )}
      <RecoveryKey
        opened={open === 'key'}
        replacing={health.data?.recoveryKey !== null}
        close={() => {
          setOpen(null);
        }}
      />
    </>
  );
}

/**
 * Shows the number of failed health checks, or that all is well. It adds one if this device is revoked, inactive or left out of a cluster
 * recovery, because `checks` does not cover those states.
 */
function CheckSummary({ checks, otherProblems }: { checks: CareFacts['checks']; otherProblems: number }) {
  const t = useText();
  const { data } = useQuery(queries.sync());
  const isExcluded = data?.leftBehind === true || data?.shutOut === true || data?.inactive === true;
  const problemCount = (checks ?? []).filter((check) => !check.ok).length + otherProblems + (isExcluded ? 1 : 0);
  return <>{problemCount === 0 ? t.clusterHealth.healthy : t.clusterHealth.problemCount({ count: problemCount })}</>;
}

/** Says how many nodes respond and which is the leader. Only the leader checks every node. */
function NodeSummary({ members, report }: { members: Members | undefined; report: HealthReport | undefined }) {
  const t = useText();
  const all = (members?.members ?? []).map((member) => withReportedHealth(member, report));
  if (members === undefined) return null;
  if (all.length === 0) return <>{t.clusterHealth.standalone}</>;
  const leader = all.find((member) => member.leader)?.name;
  const reachable = all.filter((member) => member.healthy).length;
  const unknown = all.filter((member) => member.unknown === true).length;
  return (
    <>
      {unknown > 0
        ? t.clusterHealth.partlyChecked({ reachable, unknown })
        : t.clusterHealth.reachable({ reachable, total: all.length })}
      {members.seen === true ? (
        <span className="muted"> · {t.clusterHealth.seenOnly}</span>
      ) : (
        <> · {leader === undefined ? t.clusterHealth.noLeader : t.clusterHealth.leader({ name: leader })}</>
      )}
    </>
  );
}

/** Says how often the cluster has been recovered, and when and from which device it last was. */
function RecoveryHistory({ recoveries }: { recoveries: CareFacts['recoveries'] }) {
  const t = useText();
  const last = recoveries.at(-1);
  if (last === undefined) return <span className="muted">{t.clusterHealth.never}</span>;
  return (
    <>
      {t.clusterHealth.times({ count: recoveries.length })}, {t.clusterHealth.lastOn} <RelativeTime at={last.at} />
      {last.device !== '' && ` ${t.clusterHealth.from({ device: last.device })}`}
    </>
  );
}

/** Shows the time and file of the last backup, or a notice that there is none. */
function LastBackup({ facts }: { facts: CareFacts }) {
  const t = useText();
  if (facts.backup === undefined || facts.backup === null)
    return <>{facts.node ? t.clusterHealth.noBackup : <span className="muted">{t.clusterHealth.otherDevices}</span>}</>;
  return (
    <>
      <RelativeTime at={facts.backup.at} />{' '}
      <span className={`muted mono ${classes.file ?? ''}`}>{facts.backup.file}</span>
    </>
  );
}

/** Lists the records that were renumbered in a cluster recovery, since their old numbers may have been given to requesters. */
function RenumberedRecords() {
  const t = useText();
  const query = useQuery(queries.renumbered());
  const records = query.data?.records ?? [];
  if (records.length === 0) return null;
  return (
    <Section title={t.clusterHealth.renumbered} hint={t.clusterHealth.renumberedHint({ count: records.length })}>
      <div className={classes.long}>
        <Table
          className={classes.table}
          label={t.clusterHealth.renumbered}
          variant="multiline"
          columns={[
            { label: t.clusterHealth.formerNumber, className: 'num' },
            { label: t.clusterHealth.currentNumber, className: 'num' },
            { label: t.clusterHealth.recordTitle },
          ]}
          rows={records.map(({ record, former }) => ({
            key: record.id,
            cells: [
              former.join(', '),
              <RecordLink record={record}>{record.number ?? record.title}</RecordLink>,
              record.title,
            ],
          }))}
        />
      </div>
    </Section>
  );
}
