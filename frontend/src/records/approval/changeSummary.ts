import type { ChangeSummary } from '@/bridge/api.gen';
import { type Catalogue, labelOf, type Language } from '@/lib/i18n';
import { formatDateOrTime } from '@/lib/time';

/** Summarises a change in one line, for approvers who vote without opening it. */
export const formatChangeSummary = (
  t: Catalogue,
  language: Language,
  { emergency, start, risk, clashes }: ChangeSummary,
): string =>
  [
    emergency && t.changeTypes.emergency,
    start !== null && formatDateOrTime(new Date(start), language),
    risk !== '' && `${t.changes.risk}: ${labelOf(t.changes.bands, risk)}`,
    clashes > 0 && t.changes.conflictCount({ count: clashes }),
  ]
    .filter(Boolean)
    .join(' · ');
