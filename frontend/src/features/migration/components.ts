export { ApiImport } from './ApiImport';
