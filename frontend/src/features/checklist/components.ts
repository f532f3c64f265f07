export { ChecklistScreen } from './ChecklistScreen';
