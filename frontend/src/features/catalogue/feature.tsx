import { IconLayoutGrid } from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { RequestScreen } from './RequestItems';
import { ServiceCard } from './ServiceCard';
import { NewServiceScreen, ServiceScreen } from './ServiceScreen';

const services: KindConfig = {
  kind: 'service',
  icon: IconLayoutGrid,
  singular: { en: 'Service', de: 'Service' },
  plural: { en: 'Services', de: 'Services' },
  newLabel: { en: 'New service', de: 'Neuer Service' },
  ...standardRoutes('/catalogue'),
  inNewMenu: true,
  columns: ['number', 'title', 'stage', 'category', 'owner', 'team', 'changedAt'],
  start: { view: 'all', sort: 'title', as: 'cards' },
  byState: true,
  card: ServiceCard,
  empty: {
    en: 'Describe the first service that people can ask you for.',
    de: 'Beschreiben Sie den ersten Service, um den man Sie bitten kann.',
  },
};

const catalogueLabel = { en: 'Catalogue', de: 'Katalog' };

export const catalogue: Feature = {
  kinds: [services],
  navEntries: [{ to: '/catalogue', label: catalogueLabel, icon: IconLayoutGrid, key: 'c' }],
  screens: [
    ...recordScreens(services, { title: catalogueLabel, page: ServiceScreen, form: NewServiceScreen }),
    {
      path: '/catalogue/$id/request/$form',
      show: ({ params }) => <RequestScreen service={params['id'] ?? ''} form={params['form'] ?? ''} />,
    },
  ],
};
