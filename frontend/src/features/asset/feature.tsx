import { IconDevices } from '@tabler/icons-react';
import { standardKind, type BulkActionProps, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const {
  AssetChanges,
  AssetMaintenance,
  AssetMoves,
  AssetTickets,
  Assignment,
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
  sections: [Assignment, AssetMaintenance, AssetTickets, AssetChanges, Inventory, BookValue, InstalledSoftware],
  sectionFields: ['software', 'meter_reading'],
  imported: true,
};

export const asset: Feature = {
  kinds: [assets],
  navEntries: [
    {
      to: '/assets',
      label: (t) => t.navigation.assets,
      synonyms: (t) => t.synonyms.screens.assets,
      icon: IconDevices,
      group: 'assets',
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
      <BookValuesLink />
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
