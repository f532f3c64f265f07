export { PeopleTabs } from './PeopleTabs';
export { NewPersonScreen, PersonScreen } from './PersonScreen';
