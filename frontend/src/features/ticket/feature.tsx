import { firstParam } from '@/lib/search';
import type { Feature, ScreenProps } from '@/records/feature';
import { prefetchTicket } from './prefetch';
import { type TicketFocus, TicketScreen } from './TicketScreen';

export const ticket: Feature = {
  screens: [
    {
      path: '/tickets/$id',
      show: TicketRoute,
      prefetch: (client, { id = '' }) => prefetchTicket(client, id),
      prerender: true,
    },
  ],
};

const focuses: readonly TicketFocus[] = ['title', 'status', 'assign'];

/** Opens the ticket screen with the ticket id and the initial focus from the URL. */
function TicketRoute({ params, search }: ScreenProps) {
  const focus = firstParam(search['focus']);
  return <TicketScreen id={params['id'] ?? ''} focus={focuses.find((option) => option === focus) ?? ''} />;
}
