import { IconBuildingStore, IconFileText, IconKey } from '@tabler/icons-react';
import { below, type Feature, type ShownKind } from '@/records/feature';
import { BillingHistory } from '@/entities/reports/BillingHistory';
import { recordScreens } from '@/records/page/screens';
import { EndingsScreen } from './RenewalsScreen';
import { Position } from './LicencePosition';
import { Score } from './SupplierScorecard';
import { Terms } from './Terms';
import { Ways } from './ContractNav';

const contracts: ShownKind = {
  kind: 'contract',
  icon: IconFileText,
  one: { en: 'Contract', de: 'Vertrag' },
  many: { en: 'Contracts', de: 'Verträge' },
  newOne: { en: 'New contract', de: 'Neuer Vertrag' },
  empty: {
    en: 'Holdfast reminds you in time of each contract that has to be cancelled or renewed.',
    de: 'Holdfast erinnert Sie rechtzeitig an jeden Vertrag, der zu kündigen oder zu verlängern ist.',
  },
  ...below('/contracts'),
  inNewMenu: { en: 'What somebody has signed for', de: 'Was jemand unterschrieben hat' },
  asks: [
    'title',
    'supplier',
    'owner',
    'start',
    'end',
    'renewal',
    'renewal_months',
    'notice',
    'notice_unit',
    'price',
    'price_period',
  ],
  initial: { notice_unit: 'months', price_period: 'year' },
  paired: ['notice', 'price'],
  columns: ['number', 'title', 'status', 'supplier', 'owner', 'end', 'notice_until', 'yearly_cost'],
  head: Ways,
  sections: [Terms, BillingHistory],
  apart: ['notice_until', 'yearly_cost', 'reminded', 'billing_history'],
  imported: true,
};

const licences: ShownKind = {
  kind: 'licence',
  icon: IconKey,
  one: { en: 'Licence', de: 'Lizenz' },
  many: { en: 'Licences', de: 'Lizenzen' },
  newOne: { en: 'New licence', de: 'Neue Lizenz' },
  empty: {
    en: 'Write down how many seats you have bought, and see beside them how many are in use.',
    de: 'Halten Sie fest, wie viele Plätze Sie gekauft haben, und sehen Sie daneben, wie viele belegt sind.',
  },
  ...below('/licences'),
  inNewMenu: { en: 'Seats for a program', de: 'Plätze für ein Programm' },
  asks: [
    'title',
    'program',
    'seats',
    'metric',
    'cores_of_seat',
    'cores_of_processor',
    'cores_of_server',
    'version',
    'version_rule',
    'valid_until',
    'supplier',
    'owner',
    'price',
  ],
  columns: ['number', 'title', 'program', 'seats', 'metric', 'valid_until', 'supplier', 'price'],
  head: Ways,
  sections: [Position, BillingHistory],
  apart: ['billing_history'],
  imported: true,
};

const suppliers: ShownKind = {
  kind: 'supplier',
  icon: IconBuildingStore,
  one: { en: 'Supplier', de: 'Lieferant' },
  many: { en: 'Suppliers', de: 'Lieferanten' },
  newOne: { en: 'New supplier', de: 'Neuer Lieferant' },
  empty: {
    en: 'Whom to call when something from them fails, and what they have promised.',
    de: 'Wen man anruft, wenn etwas von dort ausfällt, und was zugesagt wurde.',
  },
  ...below('/suppliers'),
  inNewMenu: { en: 'From whom things come', de: 'Von wem etwas kommt' },
  columns: ['number', 'title', 'owner', 'phone', 'email', 'customer_number'],
  head: Ways,
  sections: [Score],
  apart: ['contacts'],
  imported: true,
};

export const contract: Feature = {
  kinds: [contracts, licences, suppliers],
  places: [{ to: '/contracts', label: contracts.many, icon: IconFileText, key: 'v' }],
  screens: [
    { path: '/contracts/endings', show: EndingsScreen },
    ...recordScreens(contracts),
    ...recordScreens(licences),
    ...recordScreens(suppliers),
  ],
};
