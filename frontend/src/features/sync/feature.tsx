import {
  IconCloudNetwork,
  IconDatabaseExport,
  IconHeartbeat,
  IconDeviceLaptop,
  IconDownload,
  IconMailOpened,
  IconServer2,
} from '@tabler/icons-react';
import type { Feature, NavEntry } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { SyncBadge } from './SyncBadge';

const { SyncScreen, SystemScreen } = lazyComponents(() => import('./components'));

const systemPath = '/administration/system';

const systemTabs = [
  ['devices', IconDeviceLaptop],
  ['invites', IconMailOpened],
  ['backups', IconDatabaseExport],
  ['members', IconServer2],
  ['health', IconHeartbeat],
  ['updates', IconDownload],
] as const;

export const sync: Feature = {
  kinds: [
    {
      kind: 'device',
      icon: IconDeviceLaptop,
      texts: (t) => t.kinds.device,
      list: { to: systemPath, search: { tab: 'devices' } },
      page: systemPath,
    },
    {
      kind: 'invite',
      icon: IconMailOpened,
      texts: (t) => t.kinds.invite,
      list: { to: systemPath, search: { tab: 'invites' } },
      page: systemPath,
    },
    {
      kind: 'cluster',
      icon: IconServer2,
      texts: (t) => t.kinds.cluster,
      list: { to: systemPath, search: { tab: 'members' } },
      page: systemPath,
    },
    {
      kind: 'software_update',
      icon: IconDownload,
      texts: (t) => t.updates.kind,
      list: { to: systemPath, search: { tab: 'updates' } },
      page: systemPath,
    },
  ],
  navEntries: [
    {
      to: '/sync',
      label: (t) => t.navigation.sync,
      synonyms: (t) => t.synonyms.screens.sync,
      icon: IconCloudNetwork,
      group: 'bottom',
      key: 's',
      badge: SyncBadge,
    },
    ...systemTabs.map(([tab, icon]): NavEntry => ({
      to: systemPath,
      search: { tab },
      label: (t) => (tab === 'backups' ? t.administration.backups : t.sync[tab]),
      synonyms: (t) => t.administration.synonyms[tab],
      about: (t) => t.administration.about[tab],
      icon,
      group: 'administration',
      needs: ['cluster.manage', 'device.revoke'],
    })),
  ],
  screens: [
    { path: '/sync', show: SyncScreen },
    { path: systemPath, show: SystemScreen },
  ],
};
