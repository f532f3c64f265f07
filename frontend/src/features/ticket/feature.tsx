import { firstParam } from '@/lib/search';
import type { Feature, ScreenProps } from '@/records/feature';
import { type TicketFocus, TicketScreen } from './TicketScreen';

export const ticket: Feature = { screens: [{ path: '/tickets/$id', show: TicketRoute }] };

const focuses: readonly TicketFocus[] = ['title', 'status', 'assign'];

function TicketRoute({ params, search }: ScreenProps) {
  const focus = firstParam(search['focus']);
  return <TicketScreen id={params['id'] ?? ''} focus={focuses.find((option) => option === focus) ?? ''} />;
}
