import { IconDevices } from '@tabler/icons-react';
import { below, type Feature, type ShownKind } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { Programs } from './InstalledSoftware';
import { Reported } from './AssetTickets';
import { ToValues, ValuesScreen } from './BookValuesScreen';
import { Worth } from './BookValue';
import { Hands } from './Assignment';
import { MarkedLabels } from './Labels';
import { TidyScreen, ToTidy } from './DataQuality';

const assets: ShownKind = {
  kind: 'asset',
  icon: IconDevices,
  one: { en: 'Asset', de: 'Asset' },
  many: { en: 'Assets', de: 'Assets' },
  newOne: { en: 'New asset', de: 'Neues Asset' },
  empty: {
    en: 'Devices, servers and programs stand here, with who has them and what hangs on them. A table of them can be imported.',
    de: 'Hier stehen Geräte, Server und Programme, mit denen, die sie haben, und dem, was daran hängt. Eine Tabelle davon lässt sich importieren.',
  },
  ...below('/assets'),
  inNewMenu: { en: 'A device, a server, a program', de: 'Ein Gerät, ein Server, ein Programm' },
  columns: ['number', 'title', 'class', 'status', 'user', 'location', 'asset_tag', 'serial'],
  filters: ['status', 'class', 'location', 'user'],
  beside: AssetListLinks,
  marked: MarkedLabels,
  sections: [Hands, Reported, Worth, Programs],
  apart: ['software'],
  imported: true,
};

export const asset: Feature = {
  kinds: [assets],
  places: [{ to: '/assets', label: assets.many, icon: IconDevices, key: 'a' }],
  screens: [
    { path: '/assets/values', show: ValuesScreen },
    { path: '/assets/tidy', show: TidyScreen },
    ...recordScreens(assets),
  ],
};

/** The links beside the asset list: data quality issues and book values. */
function AssetListLinks() {
  return (
    <>
      <ToTidy />
      <ToValues />
    </>
  );
}
