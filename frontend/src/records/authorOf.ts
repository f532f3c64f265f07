import type { Ref } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';

/** Returns an author's display name, a placeholder for an imported author without a name, or the system's label if there is no author. */
export function authorOf(t: Catalogue, by: Ref | null | undefined): string {
  return by?.title === '' ? t.ticket.unnamed : (by?.title ?? t.common.system);
}
