import { IconCloudNetwork, IconDeviceLaptop, IconDownload, IconMailOpened, IconServer2 } from '@tabler/icons-react';
import type { Feature } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { SyncBadge } from './SyncBadge';

const { SyncScreen } = lazyComponents(() => import('./components'));

export const sync: Feature = {
  kinds: [
    {
      kind: 'device',
      icon: IconDeviceLaptop,
      texts: (t) => t.kinds.device,
      list: { to: '/sync', search: { tab: 'devices' } },
      page: '/sync',
    },
    {
      kind: 'invite',
      icon: IconMailOpened,
      texts: (t) => t.kinds.invite,
      list: { to: '/sync', search: { tab: 'invites' } },
      page: '/sync',
    },
    {
      kind: 'cluster',
      icon: IconServer2,
      texts: (t) => t.kinds.cluster,
      list: { to: '/sync', search: { tab: 'members' } },
      page: '/sync',
    },
    {
      kind: 'software_update',
      icon: IconDownload,
      texts: (t) => t.updates.kind,
      list: { to: '/sync', search: { tab: 'updates' } },
      page: '/sync',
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
  ],
  screens: [{ path: '/sync', show: SyncScreen }],
};
