export { prefetchTicket } from './prefetch';
export { TicketScreen } from './TicketScreen';
