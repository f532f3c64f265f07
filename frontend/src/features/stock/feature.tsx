import { IconBarcode, IconBuildingWarehouse, IconPackage, IconSignature } from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { BillingHistory } from '@/entities/reports/BillingHistory';
import { recordScreens } from '@/records/page/screens';
import { NewStocktakeScreen } from './NewStocktakeScreen';
import { StockScreen } from './StockScreen';
import { StocktakeScreen } from './StocktakeScreen';
import { SupplyStock } from './Supplies';

const stocktakes: KindConfig = {
  kind: 'stocktake',
  icon: IconBarcode,
  singular: { en: 'Stock-take', de: 'Inventur' },
  plural: { en: 'Stock-takes', de: 'Inventuren' },
  newLabel: { en: 'New stock-take', de: 'Neue Inventur' },
  empty: {
    en: 'Go through the rooms with a scanner or a phone, and see what is missing and what is where it does not belong.',
    de: 'Gehen Sie mit Scanner oder Telefon durch die Räume und sehen Sie, was fehlt und was nicht an seinem Ort ist.',
  },
  ...standardRoutes('/stocktakes'),
  inNewMenu: { en: 'Which devices are where they belong', de: 'Welche Geräte da sind, wo sie hingehören' },
  columns: ['title', 'status', 'createdAt', 'changedAt'],
};

const supplies: KindConfig = {
  kind: 'supply',
  icon: IconPackage,
  singular: { en: 'Supply', de: 'Verbrauchsmaterial' },
  plural: { en: 'Supplies', de: 'Verbrauchsmaterial' },
  newLabel: { en: 'New supply', de: 'Neues Verbrauchsmaterial' },
  empty: {
    en: 'What is kept by the piece, such as toner and cables: how much is left, and when to order.',
    de: 'Was stückweise vorrätig ist, wie Toner und Kabel: wie viel noch da ist und wann zu bestellen ist.',
  },
  ...standardRoutes('/supplies'),
  columns: ['title', 'location', 'quantity', 'minimum', 'order_number', 'supplier'],
  formFields: ['title', 'location', 'quantity', 'minimum', 'order_number', 'supplier'],
  sections: [SupplyStock, BillingHistory],
  sectionFields: ['billing_history'],
  imported: true,
};

/** Receipts are created when devices are checked out or in, so there is no form for them. */
const receipts: KindConfig = {
  kind: 'receipt',
  icon: IconSignature,
  singular: { en: 'Receipt', de: 'Übergabeschein' },
  plural: { en: 'Receipts', de: 'Übergabescheine' },
  empty: {
    en: 'A receipt is written when devices are handed out or taken back, on the page of the person or the device.',
    de: 'Ein Übergabeschein entsteht, wenn Geräte ausgegeben oder zurückgenommen werden, auf der Seite der Person oder des Geräts.',
  },
  list: { to: '/receipts' },
  page: '/receipts/$id',
  columns: ['title', 'direction', 'person', 'createdAt'],
};

export const stock: Feature = {
  kinds: [stocktakes, supplies, receipts],
  navEntries: [{ to: '/stock', label: { en: 'Stock', de: 'Lager' }, icon: IconBuildingWarehouse, key: 'l' }],
  screens: [
    { path: '/stock', show: StockScreen },
    { path: '/stocktakes/new', show: NewStocktakeScreen },
    { path: '/stocktakes/$id', show: ({ params }) => <StocktakeScreen id={params['id'] ?? ''} /> },
    ...recordScreens(supplies),
    ...recordScreens(receipts),
    ...recordScreens(stocktakes).filter(({ path }) => path === stocktakes.list.to),
  ],
};
