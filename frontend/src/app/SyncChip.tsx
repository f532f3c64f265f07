import { Button, Popover, Switch, UnstyledButton } from '@mantine/core';
import {
  IconAlertTriangle,
  IconCircleCheck,
  IconCloudOff,
  IconGitMerge,
  IconPlugConnectedX,
  IconRefresh,
  IconUpload,
  type Icon,
} from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { InitialSyncProgress, SyncStatus } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { inBrowserSession } from '@/lib/browserSession';
import { type Catalogue, errorMessage } from '@/lib/i18n';
import { useStore } from '@/lib/store';
import { formatClockTime, parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { connected } from '@/state/connection';
import { useLanguage, useText } from '@/state/language';
import { useLocalisedSyncTime } from '@/state/outage';
import { DropdownPanel } from '@/ui/dropdowns';
import classes from './frame.module.css';
import { useToggleOffline } from './useOffline';

type ChipTone = 'quiet' | 'risk' | 'bad';

export interface ChipAppearance {
  tone: ChipTone;
  icon: Icon;
  label: string;
}

/**
 * Chooses the tone, icon and text of the top bar's sync indicator; problems take precedence over the sync state. `isConnected` says whether
 * the frontend can reach the program, and `since` is the formatted time at which sync went offline or was paused, or ''.
 */
export function chipAppearance(
  t: Catalogue,
  status: SyncStatus | undefined,
  isConnected: boolean,
  since: string,
): ChipAppearance {
  if (!isConnected) {
    const label = inBrowserSession() ? t.browserAccess.noConnection : t.frame.chip.unreachable;
    return { tone: 'bad', icon: IconPlugConnectedX, label };
  }
  if (status === undefined) return { tone: 'quiet', icon: IconRefresh, label: t.frame.chip.unknown };
  if (status.shutOut === true) return { tone: 'bad', icon: IconAlertTriangle, label: t.frame.chip.revoked };
  if (status.inactive === true) return { tone: 'bad', icon: IconAlertTriangle, label: t.frame.chip.inactive };
  if (status.disk !== undefined) return { tone: 'bad', icon: IconAlertTriangle, label: t.frame.chip.diskFull };
  if (status.leftBehind === true)
    return { tone: 'risk', icon: IconAlertTriangle, label: t.frame.chip.removedFromCluster };
  if (isNumberingStopped(status))
    return { tone: 'risk', icon: IconAlertTriangle, label: t.frame.chip.numberingStopped };
  if (isInitialSync(status)) return { tone: 'quiet', icon: IconRefresh, label: initialSyncLabel(t, status.arriving) };
  if (status.outage?.cause === 'drill') return { tone: 'risk', icon: IconPlugConnectedX, label: t.drill.chip };
  if (status.decisions > 0) {
    const conflicts = t.frame.chip.decisions({ count: status.decisions });
    const state = status.state === 'up_to_date' || status.state === 'waiting' ? [] : [t.frame.chip[status.state]];
    return { tone: 'risk', icon: IconGitMerge, label: [conflicts, ...state].join(' · ') };
  }
  if (status.outage !== undefined && status.state !== 'cut_off' && status.state !== 'paused') {
    const label = status.outage.cause === 'no_node' ? t.frame.chip.noNode : t.frame.chip.notCommitting;
    return { tone: 'risk', icon: IconAlertTriangle, label };
  }
  // In a browser session it is the node that is offline, not the person.
  if (inBrowserSession() && (status.state === 'cut_off' || status.state === 'paused'))
    return { tone: 'risk', icon: IconAlertTriangle, label: t.frame.chip.notCommitting };
  switch (status.state) {
    case 'cut_off':
      return {
        tone: 'risk',
        icon: IconAlertTriangle,
        label: since === '' ? t.frame.chip.cut_off : t.frame.chip.offlineSince({ time: since }),
      };
    case 'paused':
      return { tone: 'quiet', icon: IconCloudOff, label: pausedLabel(t, status.waiting, since) };
    case 'waiting':
      return { tone: 'quiet', icon: IconUpload, label: t.frame.chip.waiting({ count: status.waiting }) };
    case 'sharing':
      return {
        tone: 'quiet',
        icon: IconRefresh,
        label:
          status.arriving !== undefined
            ? initialSyncLabel(t, status.arriving)
            : hasNoPeers(status)
              ? t.frame.chip.saving
              : t.frame.chip.sharing,
      };
    case 'up_to_date':
      if (status.files === 'uploading' || status.files === 'downloading')
        return { tone: 'quiet', icon: IconRefresh, label: t.frame.chip[status.files] };
      return { tone: 'quiet', icon: IconCircleCheck, label: t.frame.chip[status.files ?? 'up_to_date'] };
  }
}

/** Reports whether the initial sync is still receiving records, during which the count of conflicts may be incomplete. */
function isInitialSync(status: SyncStatus): status is SyncStatus & { arriving: InitialSyncProgress } {
  return status.state === 'sharing' && status.arriving !== undefined && status.arriving.records < status.arriving.of;
}

/** Reports whether a notice says that no record numbers are being assigned because the data was restored. */
const isNumberingStopped = (status: SyncStatus): boolean =>
  (status.notices ?? []).some(({ name }) => name === 'restored_recovering' || name === 'restored_stopped');

const hasNoPeers = (status: SyncStatus): boolean => (status.peers ?? []).length === 0;

/** Returns the status text of a device's first sync: the percentage of records received, then that history is loading. */
function initialSyncLabel(t: Catalogue, { records, of }: InitialSyncProgress): string {
  return records < of
    ? t.frame.chip.initialSync({ percent: Math.floor((100 * records) / of) })
    : t.frame.chip.downloadingHistory;
}

/** Says that sync is paused, since when (if `since` is not empty) and how many edits are not synced yet. */
function pausedLabel(t: Catalogue, waiting: number, since: string): string {
  const offline = since === '' ? t.frame.chip.paused : t.frame.chip.pausedSince({ time: since });
  return waiting > 0 ? `${offline} · ${t.frame.chip.waiting({ count: waiting })}` : offline;
}

/** The sync status indicator in the top bar. A click opens a summary of the Sync screen. */
export function SyncChip() {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const { data } = useQuery(queries.sync());
  const isConnected = useStore(connected);
  const [open, setOpen] = useState(false);
  const since = parseInstant(data?.since);
  const appearance = chipAppearance(t, data, isConnected, since === null ? '' : formatClockTime(since, now, language));
  const ChipIcon = appearance.icon;
  return (
    <DropdownPanel
      opened={open}
      onChange={setOpen}
      position="bottom-end"
      width={320}
      button={
        <UnstyledButton
          className={classes.chip ?? ''}
          data-tone={appearance.tone}
          aria-label={t.frame.chip.label({ state: appearance.label })}
        >
          <ChipIcon size={16} stroke={1.5} aria-hidden />
          <span>{appearance.label}</span>
        </UnstyledButton>
      }
    >
      <Popover.Dropdown p="md">
        {data !== undefined && (
          <SyncSummary
            status={data}
            close={() => {
              setOpen(false);
            }}
          />
        )}
      </Popover.Dropdown>
    </DropdownPanel>
  );
}

/** The sync chip's popover: the status, the counts of tentative edits and conflicts, the reachable peers and the "work offline" switch. */
function SyncSummary({ status, close }: { status: SyncStatus; close: () => void }) {
  const t = useText();
  const localiseTime = useLocalisedSyncTime();
  const navigate = useNavigate();
  const toggle = useToggleOffline();
  const reachable = (status.peers ?? []).filter((peer) => peer.connected).map((peer) => peer.name);
  const go = (tab: string) => {
    close();
    void navigate({ to: '/sync', search: tab === '' ? {} : { tab } });
  };
  return (
    <div className={classes.short} role="group" aria-label={t.frame.short.title}>
      <p>
        {inBrowserSession()
          ? t.browserAccess.servedBy({ node: status.device.name })
          : status.state === 'sharing' && hasNoPeers(status)
            ? t.frame.short.saving
            : errorMessage(t, status.state, localiseTime(status.sentence))}
      </p>
      <dl>
        <dt>{t.frame.short.waiting}</dt>
        <dd>{status.waiting}</dd>
        <dt>{t.frame.short.decisions}</dt>
        <dd>{status.decisions}</dd>
        <dt>{t.frame.short.peers}</dt>
        <dd>{reachable.length === 0 ? t.frame.short.nobody : reachable.join(', ')}</dd>
      </dl>
      {!inBrowserSession() && (
        <Switch label={t.frame.short.workOffline} checked={status.state === 'paused'} onChange={toggle} />
      )}
      <div style={{ display: 'flex', gap: 8 }}>
        {status.decisions > 0 && (
          <Button
            onClick={() => {
              go('decisions');
            }}
          >
            {t.frame.short.decide}
          </Button>
        )}
        <Button
          variant="default"
          onClick={() => {
            go('');
          }}
        >
          {t.frame.short.open}
        </Button>
      </div>
    </div>
  );
}
