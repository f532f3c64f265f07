import { IconBriefcase, IconInbox } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import type { Feature } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { inboxQuery } from '@/state/inbox';
import { useSiteFocus } from '@/state/siteFocus';
import { NavCount } from '@/ui/NavCount';
import { waitingItems } from './inbox/items';
import { atSite, prefetchWork } from './workQueries';
import { WorkScreen } from './WorkScreen';

const { InboxScreen } = lazyComponents(() => import('./components'), { core: true });

export const work: Feature = {
  navEntries: [
    {
      to: '/my-work',
      label: (t) => t.navigation.myWork,
      synonyms: (t) => t.synonyms.screens.myWork,
      icon: IconBriefcase,
      group: 'top',
      key: 'm',
      badge: MyWorkCount,
    },
    {
      to: '/inbox',
      label: (t) => t.inbox.title,
      synonyms: (t) => t.synonyms.screens.inbox,
      icon: IconInbox,
      group: 'top',
      key: 'i',
      badge: InboxCount,
    },
  ],
  screens: [
    { path: '/my-work', show: WorkScreen, prefetch: prefetchWork },
    { path: '/inbox', show: InboxScreen },
  ],
};

function MyWorkCount() {
  return <NavCount count={useQuery(queries.ticketCount({ view: 'mine', ...atSite(useSiteFocus()) })).data} />;
}

function InboxCount() {
  return <NavCount count={useQuery({ ...inboxQuery(), select: waitingItems }).data?.length} />;
}
