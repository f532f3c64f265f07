import { IconBuildingStore, IconFileText, IconKey } from '@tabler/icons-react';
import { standardKind, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { BillingHistory } from '@/entities/reports/BillingHistory';
import { recordScreens } from '@/records/page/screens';

const { ContractNav, ContractTerms, LicencePosition, RenewalsScreen, SupplierScorecard } = lazyComponents(
  () => import('./components'),
);

const contracts: KindConfig = {
  ...standardKind('contract', IconFileText, '/contracts'),
  inNewMenu: true,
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
    'currency',
  ],
  initial: { notice_unit: 'months', price_period: 'year' },
  paired: ['start', 'notice', 'price'],
  columns: ['number', 'title', 'status', 'supplier', 'end', 'notice_until', 'yearly_cost'],
  listHeader: ContractNav,
  sections: [ContractTerms, BillingHistory],
  sectionFields: ['notice_until', 'yearly_cost', 'reminded', 'billing_history'],
  imported: true,
};

const licences: KindConfig = {
  ...standardKind('licence', IconKey, '/licences'),
  inNewMenu: true,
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
    'currency',
  ],
  columns: ['number', 'title', 'program', 'seats', 'metric', 'valid_until', 'supplier', 'price'],
  listHeader: ContractNav,
  sections: [LicencePosition, BillingHistory],
  sectionFields: ['billing_history'],
  imported: true,
};

const suppliers: KindConfig = {
  ...standardKind('supplier', IconBuildingStore, '/suppliers'),
  inNewMenu: true,
  columns: ['number', 'title', 'owner', 'phone', 'email', 'customer_number'],
  listHeader: ContractNav,
  sections: [SupplierScorecard],
  sectionFields: ['contacts'],
  imported: true,
};

export const contract: Feature = {
  module: 'contracts',
  kinds: [contracts, licences, suppliers],
  navEntries: [
    {
      to: '/contracts',
      subLists: ['/licences', '/suppliers'],
      label: (t) => t.navigation.contracts,
      synonyms: (t) => t.synonyms.screens.contracts,
      icon: IconFileText,
      group: 'assets',
      usedWith: ['contract.edit', 'licence.edit'],
      key: 'v',
    },
  ],
  screens: [
    { path: '/contracts/endings', show: RenewalsScreen },
    ...recordScreens(contracts),
    ...recordScreens(licences),
    ...recordScreens(suppliers),
  ],
};
