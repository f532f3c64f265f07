import { IconHeartRateMonitor } from '@tabler/icons-react';
import { below, type Feature, type ShownKind } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { StatusScreen } from './StatusScreen';

const timeFields = ['start', 'expected_back', 'next_update', 'end'];

const outages: ShownKind = {
  kind: 'outage',
  icon: IconHeartRateMonitor,
  one: { en: 'Outage', de: 'Ausfall' },
  many: { en: 'Outages', de: 'Ausfälle' },
  newOne: { en: 'New outage', de: 'Neuer Ausfall' },
  ...below('/continuity/status'),
  asks: ['title', 'services', 'extent', 'public_message', ...timeFields],
  initial: { extent: 'down' },
  shows: timeFields,
};

export const outage: Feature = {
  kinds: [outages],
  innerPlaces: [{ ...outages.list, label: { en: 'Status page', de: 'Statusseite' }, icon: outages.icon }],
  screens: recordScreens(outages, { list: StatusScreen }),
};
