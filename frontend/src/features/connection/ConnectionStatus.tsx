import { Button, Group, Stack } from '@mantine/core';
import { IconCheck, IconCircleX, IconClock, IconPlayerPause, IconPlugConnectedX } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { connectionQueries } from '@/bridge/connections';
import type { ConnectionView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import type { SectionProps } from '@/records/feature';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { fieldNamed } from '@/records/page/RecordPage';
import { mayCreate, useKind } from '@/records/kinds';
import { portalStatusQuery } from '@/bridge/portalStatus';
import { inBrowserSession } from '@/lib/browserSession';

/** Returns a connection with its status; undefined while loading or if there is none with that id. */
export function useConnection(id: string) {
  return useQuery(connectionQueries.all()).data?.connections.find(({ connection }) => connection.id === id);
}

const stateBadges = {
  works: { tone: 'good', icon: IconCheck },
  fails: { tone: 'bad', icon: IconCircleX },
  needsSecret: { tone: 'idle', icon: IconClock },
  throttled: { tone: 'idle', icon: IconClock },
  stale: { tone: 'idle', icon: IconPlugConnectedX },
  unproven: { tone: 'risk', icon: IconClock },
  untried: { tone: 'idle', icon: IconClock },
} as const;

/**
 * Shows whether each direction of a connection works, with the last error and the number of waiting messages. A paused
 * connection shows only that it is paused. During a sync outage, a working direction is marked as out of date.
 */
export function ConnectionJobs({ view }: { view: ConnectionView }) {
  const t = useText();
  const messages = t.connections;
  // The sync status is refetched when an outage begins, whereas the connections are refetched only after edits.
  const isStale = useQuery(queries.sync()).data?.outage !== undefined;
  if (view.paused) return <ToneBadge tone="idle" icon={IconPlayerPause} label={t.fields.paused} />;
  if (view.connection.kind === 'browser_access') return <span>{t.browserAccess.served}</span>;
  if (isStale && view.connection.kind === 'portal') return <ToneBadge {...stateBadges.stale} label={messages.stale} />;
  if (view.jobs.length === 0 && view.connection.kind === 'channel') return <span>{t.channels.modemStatus}</span>;
  if (view.connection.kind === 'portal' && !inBrowserSession()) return <PortalReach id={view.connection.id} />;
  if (view.jobs.length === 0)
    return <span>{view.connection.kind === 'portal' ? messages.served : messages.noServer}</span>;
  return (
    <Stack gap={4}>
      {view.jobs.map(({ direction, tried, trouble, needsSecret, throttled, unproven, answer, since }) => {
        const troubled = needsSecret === true ? 'needsSecret' : throttled === true ? 'throttled' : 'fails';
        const untroubled = unproven === true ? 'unproven' : 'works';
        const reported = trouble !== undefined ? troubled : tried ? untroubled : 'untried';
        const state = isStale && reported === 'works' ? 'stale' : reported;
        return (
          <div key={direction}>
            <Group gap="sm">
              <ToneBadge {...stateBadges[state]} label={`${messages.directions[direction]}: ${messages[state]}`} />
              {since !== undefined && <RelativeTime at={since} />}
            </Group>
            {trouble !== undefined && <div>{trouble}</div>}
            {state === 'unproven' && <div>{messages.unprovenHint}</div>}
            {answer !== undefined && <div className="muted">{t.errors.technicalDetail({ detail: answer })}</div>}
          </div>
        );
      })}
      {view.waiting > 0 && <span>{messages.waiting({ count: view.waiting })}</span>}
    </Stack>
  );
}

/** Says whether this device reaches a portal at its public address, and what to do if it does not. */
function PortalReach({ id }: { id: string }) {
  const messages = useText().connections;
  const { data, isFetching, refetch } = useQuery(portalStatusQuery);
  if (data === undefined) return <span aria-busy={isFetching}>{messages.checkingPortal}</span>;
  if (data.id !== id) return <span>{messages.otherPortal}</span>;
  if (data.reachable) return <ToneBadge {...stateBadges.works} label={messages.portalReachable} />;
  return (
    <Stack gap={4} align="start">
      <ToneBadge {...stateBadges.fails} label={messages.portalUnreachable} />
      <div>{data.advice}</div>
      <Button size="compact-sm" variant="default" loading={isFetching} onClick={() => void refetch()}>
        {messages.checkAgain}
      </Button>
    </Stack>
  );
}

/** Shows whether a connection works, with a button that makes the leader retry it now. That also resumes a paused connection. */
export function ConnectionStatus({ record, edits }: SectionProps) {
  const t = useText();
  const connection = useConnection(record.id);
  const kind = useKind(record.kind);
  if (connection === undefined) return null;
  const mayRetry = connection.jobs.length > 0 && mayCreate(kind);
  // Any edit makes the leader retry the connection.
  const retryNow = () =>
    void edits.save('run_now', [
      { op: 'set', field: 'paused', value: false, seen: fieldNamed(record, 'paused')?.seen ?? [] },
    ]);
  return (
    <Section
      title={t.connections.status}
      action={
        mayRetry && (
          <Button size="compact-sm" variant="default" onClick={retryNow}>
            {t.connections.runNow}
          </Button>
        )
      }
    >
      <ConnectionJobs view={connection} />
      {connection.unconfirmed === true && <p>{t.connections.unconfirmed}</p>}
      {record.kind === 'portal' && <p className="muted">{t.connections.portalHint}</p>}
      {record.kind === 'browser_access' && <p className="muted">{t.browserAccess.setupHint}</p>}
      {record.kind === 'channel' && mayRetry && <p className="muted">{t.channels.runNowHint}</p>}
    </Section>
  );
}
