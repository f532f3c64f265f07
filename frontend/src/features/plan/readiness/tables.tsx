import { IconAlertTriangle } from '@tabler/icons-react';
import type { ChannelReadiness, ReadinessGap, ResponderDevice } from '@/bridge/api.gen';
import { RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { Table } from '@/ui/Table';
import { FactBadge } from './badges';
import classes from './readiness.module.css';

const parts = ['plan', 'runbooks', 'files', 'contacts'] as const;

const namesOf = ({ people }: ResponderDevice) => people.map(({ title }) => title).join(', ');

/** Lists the gaps, each with its fix. Renders nothing if there are none. */
export function GapTable({ gaps }: { gaps: readonly ReadinessGap[] }) {
  const t = useText().outageReadiness;
  if (gaps.length === 0) return null;
  return (
    <Section title={t.gaps}>
      <Table
        label={t.gaps}
        variant="multiline"
        columns={[
          { label: t.gap, className: classes.problem },
          { label: t.fix },
          { label: t.since, className: classes.time },
        ]}
        rows={gaps.map(({ problem, fix, record, since, lasting }, i) => ({
          key: String(i),
          cells: [
            <ToneBadge key="problem" tone="bad" icon={IconAlertTriangle} label={problem} wrap />,
            <>
              {fix} {record !== undefined && <RecordLink record={record} className={classes.link ?? ''} />}
            </>,
            <>
              <RelativeTime at={since} />
              {lasting && <div className="muted">{t.lasting}</div>}
            </>,
          ],
        }))}
      />
    </Section>
  );
}

/** Shows which parts of the plan each responder's device holds. */
export function DeviceTable({ responders }: { responders: readonly ResponderDevice[] }) {
  const t = useText().outageReadiness;
  if (responders.length === 0) return null;
  return (
    <Section title={t.responders}>
      <Table
        scrollable
        label={`${t.title}: ${t.responders}`}
        variant="multiline"
        columns={[t.responder, t.device, ...parts.map((part) => t[part]), t.reported].map((label) => ({ label }))}
        rows={responders.map((row) => ({
          key: row.device?.id ?? row.people[0]?.id ?? '',
          cells: [
            <>
              {namesOf(row)}
              <div className="muted">{row.duties.join(', ')}</div>
            </>,
            row.device?.name ?? <FactBadge state="failed" label={t.noDevice} />,
            ...parts.map((part) => (
              <FactBadge
                key={part}
                state={row[part]}
                label={part === 'files' && row.files === 'failed' ? t.incomplete : t.held[row[part]]}
              />
            )),
            row.reportedAt === undefined ? t.never : <RelativeTime at={row.reportedAt} timed />,
          ],
        }))}
      />
    </Section>
  );
}

/** Shows for each device whether it has reached each of the others. Renders nothing for fewer than two devices. */
export function ConnectionTable({ responders }: { responders: readonly ResponderDevice[] }) {
  const t = useText().outageReadiness;
  const devices = responders.flatMap((row) =>
    row.device === undefined ? [] : [{ ...row, id: row.device.id, label: `${row.device.name} (${namesOf(row)})` }],
  );
  if (devices.length < 2) return null;
  return (
    <Section title={t.connections} hint={t.connectionsHint}>
      <Table
        scrollable
        label={`${t.title}: ${t.connections}`}
        variant="multiline"
        columns={[
          { label: t.from, rowHeader: true },
          ...devices.map(({ label }) => ({ label: t.to({ device: label }) })),
        ]}
        rows={devices.map(({ id, label, reaches }) => ({
          key: id,
          cells: [
            label,
            ...reaches.map(
              ({ state, reachedAt }) =>
                state !== 'unused' && (
                  <>
                    <FactBadge state={state} label={t.reach[state]} />
                    {reachedAt !== undefined && (
                      <div className="muted">
                        {state === 'failed' && t.lastReached} <RelativeTime at={reachedAt} timed />
                      </div>
                    )}
                  </>
                ),
            ),
          ],
        }))}
      />
    </Section>
  );
}

/** Shows when each paging channel last delivered. Renders nothing if there is none. */
export function ChannelTable({ channels }: { channels: readonly ChannelReadiness[] }) {
  const t = useText().outageReadiness;
  if (channels.length === 0) return null;
  return (
    <Section title={t.channels}>
      <Table
        label={t.channels}
        columns={[t.channel, t.status, t.lastDelivery, t.senders].map((label) => ({ label }))}
        rows={channels.map(({ channel, ready, lastDelivery, confirmed, senders, readySenders }) => ({
          key: channel.id,
          cells: [
            <RecordLink key="channel" record={channel} />,
            <FactBadge key="state" state={ready ? 'ok' : 'failed'} label={ready ? t.ready : t.channelNotReady} />,
            lastDelivery === undefined ? (
              t.noDelivery
            ) : (
              <>
                <RelativeTime at={lastDelivery} timed /> · {confirmed ? t.delivered : t.accepted}
              </>
            ),
            senders.map((name) => (readySenders.includes(name) ? name : t.senderNotReady({ name }))).join(', ') ||
              t.noSenders,
          ],
        }))}
      />
    </Section>
  );
}
