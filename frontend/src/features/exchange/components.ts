export { ExchangeScreen } from './ExchangeScreen';
