import type { Condition, Values } from '@/bridge/contract';

/** Whether what is filled in already has a field asked for. */
export function isAskedWith(conditions: readonly Condition[] | null | undefined, values: Values): boolean {
  if (conditions === null || conditions === undefined || conditions.length === 0) return true;
  return conditions.some(({ field, values: wanted }) => wanted?.includes(String(values[field] ?? '')) === true);
}
