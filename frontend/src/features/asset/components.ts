export { AssetChanges } from './AssetChanges';
export { AssetTickets } from './AssetTickets';
export { Assignment } from './Assignment';
export { BookValue } from './BookValue';
export { BookValuesLink, BookValuesScreen } from './BookValuesScreen';
export { DataQualityScreen, DataQualityLink } from './DataQuality';
export { InstalledSoftware } from './InstalledSoftware';
export { Inventory } from './Inventory';
export { PrintLabelsButton } from './Labels';
