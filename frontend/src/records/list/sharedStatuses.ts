import type { KindDetail, KindStatus } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';

/** Names equivalent statuses of several kinds together, such as "Resolved / Fulfilled". */
export const sharedLabel = (t: Catalogue, statuses: readonly KindStatus[]): string =>
  [...new Set(statuses.map(({ label }) => t.term(label)))].join(' / ');

/** A status that the records of a list can be moved to, with the fields that any of their workflows asks for on the way in. */
export interface StatusChoice {
  key: string;
  label: string;
  required: string[];
}

/** Returns the statuses of the kinds in a list. Equivalent statuses of several kinds are one choice. */
export function statusChoices(t: Catalogue, kinds: readonly KindDetail[]): StatusChoice[] {
  const requiredFor = ({ kind, key }: KindStatus) =>
    (kinds.find(({ name }) => name === kind)?.states ?? []).flatMap(({ steps }) =>
      steps.flatMap((step) => (step.to === key ? step.required : [])),
    );
  const [first] = kinds;
  if (first === undefined) return [];
  const own = first.states.map(({ key, label }) => ({ key, statuses: [{ kind: first.name, key, label }] }));
  return (kinds.length > 1 ? (first.sharedStatuses ?? own) : own).map(({ key, statuses }) => ({
    key,
    label: sharedLabel(t, statuses),
    required: [...new Set(statuses.flatMap(requiredFor))],
  }));
}
