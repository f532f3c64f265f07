import { firstParam } from '@/lib/search';
import type { Feature, ScreenProps } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import type { prefetchTicket } from './prefetch';
import type { TicketFocus } from './TicketScreen';

/** It arrives with the screen's code. A ticket that is opened earlier loads its data when it is shown. */
let prefetch: typeof prefetchTicket | undefined;

const { TicketScreen } = lazyComponents(
  async () => {
    const module = await import('./components');
    prefetch = module.prefetchTicket;
    return { TicketScreen: module.TicketScreen };
  },
  { core: true },
);

export const ticket: Feature = {
  screens: [
    {
      path: '/tickets/$id',
      show: TicketRoute,
      prefetch: async (client, { id = '' }) => prefetch?.(client, id),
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
