import { Button, Switch, Tabs } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { SyncStatus } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { inBrowserSession } from '@/lib/browserSession';
import type { ScreenProps } from '@/records/feature';
import { errorMessage } from '@/lib/i18n';
import { useText } from '@/state/language';
import { useLocalisedSyncTime } from '@/state/outage';
import { toastError } from '@/state/toasts';
import { Page } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { InitialSync } from './InitialSync';
import { Conflicts } from './Conflicts';
import { SyncOverview } from './SyncOverview';
import classes from './sync.module.css';
import { PendingEdits } from './PendingEdits';
import { useOpenTab } from './useOpenTab';

/** The sync screen: the current status, and tabs for peers, pending edits and conflicts. The URL names the tab. */
export function SyncScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  // The overview concerns the device's own computer.
  const tabs = inBrowserSession()
    ? (['decisions', 'waiting'] as const)
    : (['overview', 'waiting', 'decisions'] as const);
  const tab = tabs.find((name) => name === search['tab']) ?? tabs[0];
  const openTab = useOpenTab();
  const query = useQuery(queries.sync());
  const counts = { overview: 0, waiting: query.data?.waiting ?? 0, decisions: query.data?.decisions ?? 0 };
  return (
    <Page title={t.sync.title}>
      <Loaded query={query}>
        {(status) => (
          <>
            <StatusLine
              status={status}
              openConflicts={
                tab === 'decisions'
                  ? undefined
                  : () => {
                      openTab('decisions');
                    }
              }
            />
            {status.arriving !== undefined && <InitialSync progress={status.arriving} />}
            <Tabs
              value={tab}
              onChange={(next) => {
                setSearch(next === 'overview' ? {} : { tab: next });
              }}
            >
              <Tabs.List mb="md" aria-label={t.sync.tabs}>
                {tabs.map((name) => (
                  <Tabs.Tab key={name} value={name}>
                    {t.sync[name]}
                    {counts[name] > 0 ? ` (${String(counts[name])})` : ''}
                  </Tabs.Tab>
                ))}
              </Tabs.List>
              <Tabs.Panel value="overview">
                {!inBrowserSession() && <SyncOverview status={status} openTab={openTab} />}
              </Tabs.Panel>
              <Tabs.Panel value="waiting">
                <PendingEdits status={status} />
              </Tabs.Panel>
              <Tabs.Panel value="decisions">
                <Conflicts />
              </Tabs.Panel>
            </Tabs>
          </>
        )}
      </Loaded>
    </Page>
  );
}

/**
 * Shows the sync status and the "work offline" switch, which pauses or resumes sync. If there are conflicts and `openConflicts` is given,
 * a button opens them.
 */
function StatusLine({ status, openConflicts }: { status: SyncStatus; openConflicts: (() => void) | undefined }) {
  const t = useText();
  const client = useQueryClient();
  const localiseTime = useLocalisedSyncTime();
  const paused = status.state === 'paused';
  const toggle = () => {
    (paused ? api.resume() : api.pause()).then((next) => {
      client.setQueryData(keys.sync, next);
    }, toastError);
  };
  return (
    <div
      className={classes.sentence}
      data-tone={
        status.state === 'cut_off' || (status.outage !== undefined && !paused) || status.leftBehind === true
          ? 'risk'
          : 'calm'
      }
    >
      <div>
        <p className={classes.state} role="status">
          {inBrowserSession()
            ? t.browserAccess.servedBy({ node: status.device.name })
            : localiseTime(errorMessage(t, status.state, status.sentence))}
        </p>
        {status.decisions > 0 && openConflicts !== undefined && (
          <Button size="compact-sm" mt={4} onClick={openConflicts}>
            {t.frame.short.decide}
          </Button>
        )}
        {status.leftBehind === true && <p className="muted">{t.deviceSites.rejoinElsewhere}</p>}
        {status.embedded && !inBrowserSession() && (status.peers ?? []).length === 0 && (
          <p className="muted">{t.sync.embeddedHint}</p>
        )}
      </div>
      {!inBrowserSession() && (
        <Switch label={t.sync.workOffline} description={t.sync.workOfflineHint} checked={paused} onChange={toggle} />
      )}
    </div>
  );
}
