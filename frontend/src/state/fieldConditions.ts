import type { ShownWhen } from '@/bridge/api.gen';
import type { Values } from '@/bridge/types';
import { rawText } from '@/state/mutations';

/**
 * Reports whether a conditional field applies: the other fields' values meet at least one of its conditions. A field
 * without conditions always applies.
 */
export function isFieldApplicable(conditions: readonly ShownWhen[] | null | undefined, values: Values): boolean {
  if (conditions === null || conditions === undefined || conditions.length === 0) return true;
  return conditions.some(({ field, values: wanted }) => wanted?.includes(rawText(values[field])) === true);
}
