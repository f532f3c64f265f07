import type { Row } from '@/bridge/api.gen';
import type { Option } from '@/ui/inputs/pickerOptions';

/** Returns the list filter for a picker. Inactive people are excluded unless the user searches by name. */
export function pickerFilter(target: string, q: string): { active?: string[] } {
  return target === 'person' && q === '' ? { active: ['yes', '-'] } : {};
}

/** Converts rows to picker options, with inactive records labelled and listed last. */
export function asOptions(rows: readonly Row[], inactive: (name: string) => string): Option[] {
  const activeRows = rows.filter((row) => row.inactive !== true);
  const inactiveRows = rows.filter((row) => row.inactive === true);
  return [
    ...activeRows.map((row) => ({ value: row.id, label: row.title })),
    ...inactiveRows.map((row) => ({ value: row.id, label: inactive(row.title), left: true as const })),
  ];
}
