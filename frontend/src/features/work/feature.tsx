import { IconBriefcase } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import type { Feature } from '@/records/feature';
import { NavCount } from '@/ui/NavCount';
import { prefetchWork } from './workQueries';
import { WorkScreen } from './WorkScreen';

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
  ],
  screens: [{ path: '/my-work', show: WorkScreen, prefetch: prefetchWork }],
};

/** The navigation badge: the sum of the user's tickets, unread mentions and pending approvals. */
function MyWorkCount() {
  const tickets = useQuery(queries.ticketCount({ view: 'mine' })).data ?? 0;
  const mentions = useQuery(queries.mentions()).data?.mentions ?? [];
  const { records = [], direct = [] } = useQuery(queries.approvals()).data ?? {};
  return <NavCount count={tickets + mentions.length + records.length + direct.length} />;
}
