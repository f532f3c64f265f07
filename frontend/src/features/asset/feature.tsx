import { IconDevices } from '@tabler/icons-react';
import { standardKind, type BulkActionProps, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';
import { InModule } from '@/records/InModule';
import { summaryFields } from './summaryFields';

const {
  AssetChanges,
  AssetMaintenance,
  AssetMoves,
  AssetSummary,
  AssetTickets,
  BookValue,
  BookValuesLink,
  BookValuesScreen,
  DataQualityLink,
  DataQualityScreen,
  InstalledSoftware,
  Inventory,
  MoveAssetButton,
  MoveAssetsButton,
  PrintLabelsButton,
} = lazyComponents(() => import('./components'));

const assets: KindConfig = {
  ...standardKind('asset', IconDevices, '/assets'),
  inNewMenu: true,
  columns: ['number', 'title', 'class', 'status', 'user', 'location', 'asset_tag', 'serial'],
  filters: ['status', 'class', 'location', 'user'],
  listActions: AssetListLinks,
  bulkActions: AssetBulkActions,
  pageActions: MoveAssetButton,
  topSections: [AssetMoves],
  body: { show: AssetSummary, fields: summaryFields },
  alwaysShownFields: ['class', 'asset_tag', 'serial'],
  sections: [
    AssetTickets,
    (props) => (
      <InModule name="maintenance">
        <AssetMaintenance {...props} />
      </InModule>
    ),
    (props) => (
      <InModule name="changes">
        <AssetChanges {...props} />
      </InModule>
    ),
    Inventory,
    InstalledSoftware,
  ],
  tabs: [{ name: 'value', module: 'finance', label: (t) => t.contracts.bookValue, show: BookValue }],
  sectionFields: ['software', 'meter_reading'],
  imported: true,
};

export const asset: Feature = {
  module: 'assets',
  kinds: [assets],
  navEntries: [
    {
      to: '/assets',
      label: (t) => t.navigation.assets,
      synonyms: (t) => t.synonyms.screens.assets,
      icon: IconDevices,
      group: 'top',
      usedWith: ['asset.edit'],
      key: 'a',
    },
  ],
  screens: [
    { path: '/assets/values', show: BookValuesScreen },
    { path: '/assets/tidy', show: DataQualityScreen },
    ...recordScreens(assets),
  ],
};

/** The links beside the asset list: data quality issues and book values. */
function AssetListLinks() {
  return (
    <>
      <DataQualityLink />
      <InModule name="finance">
        <BookValuesLink />
      </InModule>
    </>
  );
}

function AssetBulkActions(props: BulkActionProps) {
  return (
    <>
      <PrintLabelsButton {...props} />
      <MoveAssetsButton {...props} />
    </>
  );
}
