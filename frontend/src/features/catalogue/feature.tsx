import { IconLayoutGrid } from '@tabler/icons-react';
import { firstParam } from '@/lib/search';
import type { Catalogue } from '@/lib/i18n';
import { standardKind, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const { NewServiceScreen, RequestScreen, ServiceCard, ServiceScreen } = lazyComponents(() => import('./components'));

const services: KindConfig = {
  ...standardKind('service', IconLayoutGrid, '/catalogue'),
  inNewMenu: true,
  columns: ['number', 'title', 'stage', 'category', 'owner', 'team', 'changedAt'],
  start: { view: 'all', sort: 'title', as: 'cards' },
  byState: true,
  card: ServiceCard,
};

const catalogueLabel = (t: Catalogue) => t.navigation.catalogue;

export const catalogue: Feature = {
  kinds: [services],
  navEntries: [
    {
      to: '/catalogue',
      label: catalogueLabel,
      synonyms: (t) => t.synonyms.screens.catalogue,
      icon: IconLayoutGrid,
      group: 'serviceDesk',
      key: 'c',
    },
  ],
  screens: [
    ...recordScreens(services, { title: catalogueLabel, page: ServiceScreen, form: NewServiceScreen }),
    {
      path: '/catalogue/$id/request/$form',
      show: ({ params, search }) => (
        <RequestScreen
          continuesDraft={firstParam(search['from']) === 'draft'}
          service={params['id'] ?? ''}
          form={params['form'] ?? ''}
        />
      ),
    },
  ],
};
