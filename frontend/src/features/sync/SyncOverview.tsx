import { Button } from '@mantine/core';
import { IconCircleCheck, IconClock, IconPlugConnected, IconPlugConnectedX } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api } from '@/bridge/api';
import type { Peer, SyncStatus } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { errorMessage } from '@/lib/i18n';
import { remedyOf } from '@/lib/i18n/faults';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { RelativeTime } from '@/ui/RelativeTime';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { Empty } from '@/ui/states';
import { Bundles } from './Bundles';
import { ClusterHealth } from './ClusterHealth';
import { comparePeers, PeerMap } from './PeerMap';
import classes from './sync.module.css';

/** The number of peers per page. */
const peersPerPage = 25;

/** The sync overview: cluster health, peers, offline bundles, and each space's commit and digest for comparing devices. */
export function SyncOverview({
  status,
  openTab,
}: {
  status: SyncStatus;
  openTab: (tab: 'waiting' | 'members' | 'invites' | 'devices' | 'decisions') => void;
}) {
  const t = useText();
  const peers = [...(status.peers ?? [])].sort(comparePeers);
  const paging = useShowMore(peers, peersPerPage);
  return (
    <div className={classes.overview}>
      <ClusterHealth openTab={openTab}>
        <Section title={t.sync.peers}>
          <PeerMap status={status} />
          {peers.length === 0 ? (
            <Empty
              title={t.sync.noPeers}
              icon={IconPlugConnected}
              action={{
                label: t.sync.inviteDevice,
                run: () => {
                  openTab('invites');
                },
              }}
            />
          ) : (
            <>
              <table className={classes.table} aria-label={t.sync.peers}>
                <thead>
                  <tr>
                    <th>{t.sync.device}</th>
                    <th>{t.sync.state}</th>
                    <th>{t.sync.lastExchange}</th>
                    <th>{t.sync.progress}</th>
                    <th>{t.sync.address}</th>
                  </tr>
                </thead>
                <tbody>
                  {paging.shown.map((peer) => (
                    <PeerRow key={peer.device} peer={peer} paused={status.state === 'paused'} />
                  ))}
                </tbody>
              </table>
              <ShowMore state={paging} />
            </>
          )}
        </Section>
      </ClusterHealth>
      <Bundles ownDeviceId={status.device.id} />
      <details className={classes.details}>
        <summary>{t.sync.spaces}</summary>
        <p className="muted">
          {t.sync.thisDevice}: {status.device.name} · {status.device.site} ·{' '}
          <span className={classes.hash}>{status.device.id}</span> · {status.cluster.name}
        </p>
        <table className={classes.table}>
          <thead>
            <tr>
              <th>{t.sync.space}</th>
              <th className={classes.number}>{t.sync.generation}</th>
              <th className={classes.number}>{t.sync.commit}</th>
              <th>{t.sync.digest}</th>
              <th className={classes.number}>{t.sync.pendingCount}</th>
            </tr>
          </thead>
          <tbody>
            {(status.spaces ?? []).map((space) => (
              <tr key={space.space}>
                <td>{space.label}</td>
                <td className={classes.number}>{space.generation}</td>
                <td className={classes.number}>{space.commit}</td>
                <td>
                  <span className={classes.hash} title={space.digest}>
                    {space.digest}
                  </span>
                </td>
                <td className={classes.number}>{space.pending}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </div>
  );
}

/**
 * One peer with its connection state, error, last sync and whether it has all of this device's edits. Unless sync is paused, a
 * disconnected peer gets a button that retries the connection or opens the health check.
 */
function PeerRow({ peer, paused }: { peer: Peer; paused: boolean }) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const retryNow = () => {
    api.resume().then((next) => {
      client.setQueryData(keys.sync, next);
    }, toastError);
  };
  const role = peer.role === 'node' || peer.role === 'desktop' ? t.sync.role[peer.role] : t.sync.role.other;
  return (
    <tr>
      <td>
        <b>{peer.name}</b>
        <div className="muted">
          {role}
          {peer.person === undefined || peer.person === null ? '' : ` · ${peer.person.title}`}
        </div>
      </td>
      <td>
        {peer.connected ? (
          <ToneBadge tone="good" icon={IconCircleCheck} label={t.sync.connected} />
        ) : (
          <ToneBadge tone="idle" icon={IconPlugConnectedX} label={t.sync.notConnected} />
        )}
        {!paused && peer.error !== undefined && peer.error !== null && (
          <div className="muted">
            {errorMessage(t, peer.error.code, peer.error.sentence)}{' '}
            <span className="faint mono">{t.errors.code({ code: peer.error.code })}</span>
          </div>
        )}
        {!peer.connected && !paused && (
          <div>
            {remedyOf(peer.error?.code ?? '') === 'check' ? (
              <Button mt={4} size="compact-xs" variant="default" onClick={() => void navigate({ to: '/settings' })}>
                {t.errorActions.check}
              </Button>
            ) : (
              <Button
                mt={4}
                size="compact-xs"
                variant="default"
                onClick={retryNow}
                aria-label={t.peerMap.tryNowFor({ name: peer.name })}
              >
                {t.peerMap.tryNow}
              </Button>
            )}
          </div>
        )}
      </td>
      <td>
        {peer.lastExchange === null ? (
          <span className="faint">{t.sync.never}</span>
        ) : (
          <RelativeTime at={peer.lastExchange} />
        )}
      </td>
      <td>
        {peer.covered ? (
          <ToneBadge tone="good" icon={IconCircleCheck} label={t.sync.upToDate} />
        ) : peer.connected ? (
          <ToneBadge tone="idle" icon={IconClock} label={t.sync.behind} />
        ) : (
          <span className="faint">{t.sync.progressUnknown}</span>
        )}
      </td>
      <td className="mono muted" title={peer.address}>
        {peer.address}
      </td>
    </tr>
  );
}
