import { Box, Tabs } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { Phones } from '@/entities/connection/Phones';
import { inBrowserSession } from '@/lib/browserSession';
import type { ScreenProps } from '@/records/feature';
import { useText } from '@/state/language';
import { Page } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { ClusterHealth } from './ClusterHealth';
import { ClusterMembers, Devices } from './Devices';
import { failingChecks, hasFailed, jobsQuery, nodeHealthQuery } from './healthReport';
import { Invites } from './Invites';
import { NodeHealth } from './NodeHealth';
import classes from './sync.module.css';
import { Updates } from './Updates';
import { useOpenTab } from './useOpenTab';
import { vacanciesQuery } from './vacanciesQuery';

const tabs = ['devices', 'invites', 'backups', 'members', 'health', 'updates'] as const;

/** The administration of devices, invitations, backups, nodes and updates. The URL names the tab. */
export function SystemScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const me = useQuery(queries.me()).data;
  const mayManage = me !== undefined && (me.person === null || me.may['cluster.manage'] === true);
  // Backups and updates concern the device's own computer.
  const offered = tabs.filter(
    (name) => ((name !== 'backups' && name !== 'updates') || !inBrowserSession()) && (name !== 'health' || mayManage),
  );
  const tab = offered.find((name) => name === search['tab']) ?? 'devices';
  const openTab = useOpenTab();
  const query = useQuery(queries.sync());
  const jobs = useQuery({ ...jobsQuery, enabled: mayManage }).data?.jobs ?? [];
  const report = useQuery({ ...nodeHealthQuery, enabled: mayManage }).data;
  const vacancies = useQuery({ ...vacanciesQuery, enabled: mayManage }).data?.records.length ?? 0;
  const problems =
    (report === undefined ? 0 : failingChecks(report).length) + jobs.filter(hasFailed).length + vacancies;
  return (
    <Page title={t.administration.system}>
      <Loaded query={query}>
        {(status) => (
          <Tabs
            value={tab}
            keepMounted={false}
            onChange={(next) => {
              setSearch({ tab: next });
            }}
          >
            <Tabs.List mb="md" aria-label={t.administration.system}>
              {offered.map((name) => (
                <Tabs.Tab key={name} value={name}>
                  {name === 'backups' ? t.administration.backups : t.sync[name]}
                  {name === 'health' && problems > 0 ? ` (${String(problems)})` : ''}
                </Tabs.Tab>
              ))}
            </Tabs.List>
            <Tabs.Panel value="devices">
              <Devices ownDeviceId={status.device.id} />
              <Box mt="xl">
                <Phones />
              </Box>
            </Tabs.Panel>
            <Tabs.Panel value="invites">
              <Invites />
            </Tabs.Panel>
            <Tabs.Panel value="backups">
              <div className={classes.overview}>
                <ClusterHealth openTab={openTab} />
              </div>
            </Tabs.Panel>
            <Tabs.Panel value="members">
              <ClusterMembers report={report} />
            </Tabs.Panel>
            <Tabs.Panel value="health">
              <NodeHealth />
            </Tabs.Panel>
            <Tabs.Panel value="updates">
              <Updates />
            </Tabs.Panel>
          </Tabs>
        )}
      </Loaded>
    </Page>
  );
}
