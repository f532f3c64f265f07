import { IconCalendarUser, IconRoute } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { standardKind, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { NavCount } from '@/ui/NavCount';
import { recordScreens } from '@/records/page/screens';

const { DayScreen, DispatchScreen, JobScreen } = lazyComponents(() => import('./components'));

/** Visits are recorded in the field or logged as time entries, and their list serves as the timesheet. */
const visits: KindConfig = {
  ...standardKind('visit', IconRoute, '/visits'),
  columns: ['title', 'technician', 'set_off_at', 'arrived_at', 'left_at', 'travel_minutes', 'work_minutes', 'parts'],
};

export const jobs: Feature = {
  module: 'field_service',
  kinds: [visits],
  navEntries: [
    {
      to: '/jobs',
      subLists: ['/visits'],
      label: (t) => t.navigation.todaysJobs,
      synonyms: (t) => t.synonyms.screens.todaysJobs,
      icon: IconRoute,
      group: 'top',
      usedWith: ['visit.edit'],
      key: 'd',
      badge: JobsToday,
    },
    {
      to: '/dispatch',
      label: (t) => t.dispatch.title,
      synonyms: (t) => t.dispatch.synonyms,
      icon: IconCalendarUser,
      group: 'operations',
      usedWith: ['visit.edit'],
    },
  ],
  screens: [
    { path: '/jobs', show: DayScreen },
    { path: '/jobs/$id', show: ({ params }) => <JobScreen id={params['id'] ?? ''} /> },
    { path: '/dispatch', show: DispatchScreen },
    ...recordScreens(visits),
  ],
};

/** The navigation badge: the number of the user's jobs for today. */
function JobsToday() {
  return <NavCount count={useQuery(queries.jobs()).data?.today.length} />;
}
