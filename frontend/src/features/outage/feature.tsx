import { IconHeartRateMonitor } from '@tabler/icons-react';
import { standardKind, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const { StatusScreen } = lazyComponents(() => import('./components'));

const timeFields = ['start', 'expected_back', 'next_update', 'end'];

const outages: KindConfig = {
  ...standardKind('outage', IconHeartRateMonitor, '/continuity/status'),
  formFields: ['title', 'services', 'for_sites', 'extent', 'public_message', ...timeFields],
  initial: { extent: 'down' },
  alwaysShownFields: ['for_sites', ...timeFields],
};

export const outage: Feature = {
  module: 'continuity',
  kinds: [outages],
  paletteEntries: [
    {
      ...outages.list,
      label: (t) => t.navigation.statusPage,
      synonyms: (t) => t.synonyms.screens.statusPage,
      icon: outages.icon,
    },
  ],
  screens: recordScreens(outages, { list: StatusScreen }),
};
