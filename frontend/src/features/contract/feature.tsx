import { IconBuildingStore, IconFileText, IconKey } from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { BillingHistory } from '@/entities/reports/BillingHistory';
import { recordScreens } from '@/records/page/screens';
import { RenewalsScreen } from './RenewalsScreen';
import { LicencePosition } from './LicencePosition';
import { SupplierScorecard } from './SupplierScorecard';
import { ContractTerms } from './ContractTerms';
import { ContractNav } from './ContractNav';

const contracts: KindConfig = {
  kind: 'contract',
  icon: IconFileText,
  singular: { en: 'Contract', de: 'Vertrag' },
  plural: { en: 'Contracts', de: 'Verträge' },
  newLabel: { en: 'New contract', de: 'Neuer Vertrag' },
  empty: {
    en: 'Holdfast reminds you in time of each contract that has to be cancelled or renewed.',
    de: 'Holdfast erinnert Sie rechtzeitig an jeden Vertrag, der zu kündigen oder zu verlängern ist.',
  },
  ...standardRoutes('/contracts'),
  inNewMenu: { en: 'What somebody has signed for', de: 'Was jemand unterschrieben hat' },
  formFields: [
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
  listHeader: ContractNav,
  sections: [ContractTerms, BillingHistory],
  sectionFields: ['notice_until', 'yearly_cost', 'reminded', 'billing_history'],
  imported: true,
};

const licences: KindConfig = {
  kind: 'licence',
  icon: IconKey,
  singular: { en: 'Licence', de: 'Lizenz' },
  plural: { en: 'Licences', de: 'Lizenzen' },
  newLabel: { en: 'New licence', de: 'Neue Lizenz' },
  empty: {
    en: 'Write down how many seats you have bought, and see beside them how many are in use.',
    de: 'Halten Sie fest, wie viele Plätze Sie gekauft haben, und sehen Sie daneben, wie viele belegt sind.',
  },
  ...standardRoutes('/licences'),
  inNewMenu: { en: 'Seats for a program', de: 'Plätze für ein Programm' },
  formFields: [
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
  listHeader: ContractNav,
  sections: [LicencePosition, BillingHistory],
  sectionFields: ['billing_history'],
  imported: true,
};

const suppliers: KindConfig = {
  kind: 'supplier',
  icon: IconBuildingStore,
  singular: { en: 'Supplier', de: 'Lieferant' },
  plural: { en: 'Suppliers', de: 'Lieferanten' },
  newLabel: { en: 'New supplier', de: 'Neuer Lieferant' },
  empty: {
    en: 'Whom to call when something from them fails, and what they have promised.',
    de: 'Wen man anruft, wenn etwas von dort ausfällt, und was zugesagt wurde.',
  },
  ...standardRoutes('/suppliers'),
  inNewMenu: { en: 'From whom things come', de: 'Von wem etwas kommt' },
  columns: ['number', 'title', 'owner', 'phone', 'email', 'customer_number'],
  listHeader: ContractNav,
  sections: [SupplierScorecard],
  sectionFields: ['contacts'],
  imported: true,
};

export const contract: Feature = {
  kinds: [contracts, licences, suppliers],
  navEntries: [{ to: '/contracts', label: contracts.plural, icon: IconFileText, key: 'v' }],
  screens: [
    { path: '/contracts/endings', show: RenewalsScreen },
    ...recordScreens(contracts),
    ...recordScreens(licences),
    ...recordScreens(suppliers),
  ],
};
