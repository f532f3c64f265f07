import { IconDevices } from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { InstalledSoftware } from './InstalledSoftware';
import { AssetTickets } from './AssetTickets';
import { BookValuesLink, BookValuesScreen } from './BookValuesScreen';
import { BookValue } from './BookValue';
import { Assignment } from './Assignment';
import { PrintLabelsButton } from './Labels';
import { DataQualityScreen, DataQualityLink } from './DataQuality';

const assets: KindConfig = {
  kind: 'asset',
  icon: IconDevices,
  singular: { en: 'Asset', de: 'Asset' },
  plural: { en: 'Assets', de: 'Assets' },
  newLabel: { en: 'New asset', de: 'Neues Asset' },
  empty: {
    en: 'Devices, servers and programs stand here, with who has them and what hangs on them. A table of them can be imported.',
    de: 'Hier stehen Geräte, Server und Programme, mit denen, die sie haben, und dem, was daran hängt. Eine Tabelle davon lässt sich importieren.',
  },
  ...standardRoutes('/assets'),
  inNewMenu: { en: 'A device, a server, a program', de: 'Ein Gerät, ein Server, ein Programm' },
  columns: ['number', 'title', 'class', 'status', 'user', 'location', 'asset_tag', 'serial'],
  filters: ['status', 'class', 'location', 'user'],
  listActions: AssetListLinks,
  bulkActions: PrintLabelsButton,
  sections: [Assignment, AssetTickets, BookValue, InstalledSoftware],
  sectionFields: ['software'],
  imported: true,
};

export const asset: Feature = {
  kinds: [assets],
  navEntries: [{ to: '/assets', label: assets.plural, icon: IconDevices, key: 'a' }],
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
