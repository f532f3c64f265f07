export { PeopleTabs } from './PeopleTabs';
export { NewPersonScreen, PersonScreen } from './PersonScreen';
export { SitesScreen } from './SitesScreen';
