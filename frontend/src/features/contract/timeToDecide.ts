import type { Expiry } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';

/** Says how long there is to decide about something that expires, or why there is nothing to decide. */
export function timeToDecide(t: Catalogue, { decision, daysLeft }: Pick<Expiry, 'decision' | 'daysLeft'>): string {
  if (decision === 'decided') return t.contracts.decided;
  return decision === 'passed' || daysLeft < 0 ? t.contracts.deadlinePassed : t.contracts.daysLeft({ days: daysLeft });
}
