import { wordOf } from '@/lib/search';
import type { Feature, ScreenProps } from '@/records/feature';
import { type TicketFocus, TicketScreen } from './TicketScreen';

export const ticket: Feature = { screens: [{ path: '/tickets/$id', show: OneTicket }] };

const focuses: readonly TicketFocus[] = ['title', 'status', 'assign'];

function OneTicket({ params, search }: ScreenProps) {
  const focus = wordOf(search['focus']);
  return <TicketScreen id={params['id'] ?? ''} focus={focuses.find((one) => one === focus) ?? ''} />;
}
