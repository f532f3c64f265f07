import { IconHeartRateMonitor } from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { StatusScreen } from './StatusScreen';

const timeFields = ['start', 'expected_back', 'next_update', 'end'];

const outages: KindConfig = {
  kind: 'outage',
  icon: IconHeartRateMonitor,
  one: { en: 'Outage', de: 'Ausfall' },
  many: { en: 'Outages', de: 'Ausfälle' },
  newOne: { en: 'New outage', de: 'Neuer Ausfall' },
  ...standardRoutes('/continuity/status'),
  asks: ['title', 'services', 'extent', 'public_message', ...timeFields],
  initial: { extent: 'down' },
  shows: timeFields,
};

export const outage: Feature = {
  kinds: [outages],
  innerPlaces: [{ ...outages.list, label: { en: 'Status page', de: 'Statusseite' }, icon: outages.icon }],
  screens: recordScreens(outages, { list: StatusScreen }),
};
