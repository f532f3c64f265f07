import type { Ref } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';

/** Who did something. What was imported may be by somebody whom its source did not name. */
export function authorOf(t: Catalogue, by: Ref | null | undefined): string {
  return by?.title === '' ? t.ticket.unnamed : (by?.title ?? t.common.system);
}
