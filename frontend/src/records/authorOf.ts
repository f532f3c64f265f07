import type { Ref } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';

/** Returns the display name of an author. Imported data may have an author without a name. */
export function authorOf(t: Catalogue, by: Ref | null | undefined): string {
  return by?.title === '' ? t.ticket.unnamed : (by?.title ?? t.common.system);
}
