import { IconRadar2, IconSitemap } from '@tabler/icons-react';
import type { Catalogue } from '@/lib/i18n';
import type { Feature } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';

const { FindingsScreen, MapScreen, RangeScreen, RangesScreen } = lazyComponents(() => import('./components'));

const list = { to: '/discovery' };

export const discovery: Feature = {
  module: 'discovery',
  kinds: ['discovery_range', 'discovery_scan', 'discovery_finding'].map((kind) => ({
    kind,
    icon: IconRadar2,
    texts: (t: Catalogue) => t.discovery.range,
    list,
    page: list.to,
  })),
  navEntries: [
    {
      ...list,
      label: (t) => t.discovery.title,
      synonyms: (t) => t.discovery.synonyms,
      icon: IconRadar2,
      group: 'assets',
      usedWith: ['asset.edit'],
    },
  ],
  paletteEntries: [
    {
      to: '/discovery/map',
      label: (t) => t.discovery.map.title,
      synonyms: (t) => t.discovery.map.synonyms,
      icon: IconSitemap,
    },
  ],
  screens: [
    { path: list.to, show: RangesScreen },
    { path: '/discovery/findings', show: FindingsScreen },
    { path: '/discovery/map', show: MapScreen },
    { path: '/discovery/ranges/new', show: RangeScreen },
    { path: '/discovery/ranges/$id', show: RangeScreen },
  ],
};
