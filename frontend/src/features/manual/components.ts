export { Contents } from './Contents';
export { ManualPage } from './ManualPage';
