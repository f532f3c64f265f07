import type { Row } from '@/bridge/api.gen';
import type { Option } from '@/ui/inputs/pickerOptions';

/** Returns the list filter for a picker. Inactive people are excluded unless the user searches by name. */
export function pickerFilter(target: string, q: string): { active?: string[] } {
  return target === 'person' && q === '' ? { active: ['yes', '-'] } : {};
}

/** Returns a person's team and email address, or "" for a row of another kind. */
const personDetail = (row: Row) =>
  row.kind === 'person' ? [row.team?.title, row.email].filter(Boolean).join(' · ') : '';

/** Converts rows to picker options, with inactive records labelled and listed last. */
export function asOptions(rows: readonly Row[], inactive: (name: string) => string): Option[] {
  const activeRows = rows.filter((row) => row.inactive !== true);
  const inactiveRows = rows.filter((row) => row.inactive === true);
  return [
    ...activeRows.map((row) => ({ value: row.id, label: row.title, detail: personDetail(row) })),
    ...inactiveRows.map((row) => ({
      value: row.id,
      label: inactive(row.title),
      detail: personDetail(row),
      left: true as const,
    })),
  ];
}
