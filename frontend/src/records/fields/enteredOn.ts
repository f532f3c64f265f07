import type { Catalogue } from '@/lib/i18n';

/** Says where an edit was entered. A phone's edit carries the name of the node that received it, which its author would not recognise. */
export const enteredOn = (t: Catalogue, { device, fromPhone }: { device: string; fromPhone?: boolean }): string =>
  fromPhone === true ? t.ticket.onPhone : t.ticket.on({ device });

/** Says who entered something, which is "you" for the reader. */
export const enteredBy = (t: Catalogue, { by, mine }: { by: string; mine?: boolean }): string =>
  mine === true ? t.conflicts.byYou : t.ticket.by({ person: by });
