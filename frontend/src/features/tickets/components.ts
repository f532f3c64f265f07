export { TicketsScreen } from './TicketsScreen';
