export { NewTicketScreen } from './NewTicketScreen';
