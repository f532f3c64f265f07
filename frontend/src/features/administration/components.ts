export { AdministrationScreen } from './AdministrationScreen';
