import { IconRoute } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { NavCount } from '@/ui/NavCount';
import { recordScreens } from '@/records/page/screens';
import { DayScreen } from './DayScreen';
import { JobScreen } from './JobScreen';

/** Visits are recorded in the field, and their list serves as the timesheet. */
const visits: KindConfig = {
  kind: 'visit',
  icon: IconRoute,
  singular: { en: 'Visit', de: 'Einsatz' },
  plural: { en: 'Visits', de: 'Einsätze' },
  newLabel: { en: 'New visit', de: 'Neuer Einsatz' },
  empty: {
    en: 'A visit is written down on the way, from a ticket or a task under “Today’s jobs”.',
    de: 'Ein Einsatz wird unterwegs festgehalten, von einem Ticket oder einer Aufgabe unter „Einsätze heute“ aus.',
  },
  ...standardRoutes('/visits'),
  columns: ['title', 'technician', 'set_off_at', 'arrived_at', 'left_at', 'travel_minutes', 'work_minutes', 'parts'],
};

export const jobs: Feature = {
  kinds: [visits],
  navEntries: [
    {
      to: '/jobs',
      label: { en: 'Today’s jobs', de: 'Einsätze heute' },
      icon: IconRoute,
      key: 'd',
      badge: JobsToday,
    },
  ],
  screens: [
    { path: '/jobs', show: DayScreen },
    { path: '/jobs/$id', show: ({ params }) => <JobScreen id={params['id'] ?? ''} /> },
    ...recordScreens(visits),
  ],
};

/** The navigation badge: the number of the user's jobs for today. */
function JobsToday() {
  return <NavCount count={useQuery(queries.jobs()).data?.today.length} />;
}
