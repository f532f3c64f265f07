export { ImpactScreen } from './ImpactScreen';
