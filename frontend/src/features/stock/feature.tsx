import { IconBarcode, IconBuildingWarehouse, IconDevices, IconPackage, IconSignature } from '@tabler/icons-react';
import { standardKind, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { BillingHistory } from '@/entities/reports/BillingHistory';
import { recordScreens } from '@/records/page/screens';

const { NewStocktakeScreen, StockScreen, StocktakeScreen, SupplyStock } = lazyComponents(() => import('./components'));

const stocktakes: KindConfig = {
  ...standardKind('stocktake', IconBarcode, '/stocktakes'),
  inNewMenu: true,
  columns: ['title', 'status', 'createdAt', 'changedAt'],
};

const supplies: KindConfig = {
  ...standardKind('supply', IconPackage, '/supplies'),
  columns: ['title', 'location', 'quantity', 'minimum', 'order_number', 'supplier'],
  formFields: ['title', 'location', 'quantity', 'minimum', 'price', 'currency', 'order_number', 'supplier'],
  sections: [SupplyStock, BillingHistory],
  sectionFields: ['billing_history'],
  imported: true,
};

const models: KindConfig = {
  ...standardKind('asset_model', IconDevices, '/asset-models'),
  columns: ['title', 'class', 'manufacturer', 'model_number', 'life_months'],
  formFields: ['title', 'class', 'manufacturer', 'model_number', 'life_months'],
  imported: true,
};

/** Receipts are created when devices are checked out or in, so there is no form for them. */
const receipts: KindConfig = {
  kind: 'receipt',
  icon: IconSignature,
  texts: (t) => t.kinds.receipt,
  list: { to: '/receipts' },
  page: '/receipts/$id',
  columns: ['title', 'direction', 'person', 'createdAt'],
};

export const stock: Feature = {
  module: 'assets',
  kinds: [stocktakes, supplies, models, receipts],
  navEntries: [
    {
      to: '/stock',
      subLists: ['/stocktakes', '/supplies', '/asset-models', '/receipts'],
      label: (t) => t.navigation.stock,
      synonyms: (t) => t.synonyms.screens.stock,
      icon: IconBuildingWarehouse,
      group: 'assets',
      usedWith: ['supply.edit', 'stocktake.edit'],
      key: 'l',
    },
  ],
  screens: [
    { path: '/stock', show: StockScreen },
    { path: '/stocktakes/new', show: NewStocktakeScreen },
    { path: '/stocktakes/$id', show: ({ params }) => <StocktakeScreen id={params['id'] ?? ''} /> },
    ...recordScreens(supplies),
    ...recordScreens(models),
    ...recordScreens(receipts),
    ...recordScreens(stocktakes).filter(({ path }) => path === stocktakes.list.to),
  ],
};
