import type { Row } from '@/bridge/api.gen';
import type { Option } from '@/ui/inputs/pickerOptions';

/** Returns the list filter for a picker. Inactive people are excluded unless the user searches by name. */
export function pickerFilter(target: string, q: string): { active?: string[] } {
  return target === 'person' && q === '' ? { active: ['yes', '-'] } : {};
}

/** The texts that mark a person in a picker. */
export interface PersonMarks {
  inactive: (name: string) => string;
  /** `lastDay` is a day such as 2027-07-16 */
  absent: (lastDay: string) => string;
}

/** Returns a person's current absence, team and email address, or "" for a row of another kind. */
function personDetail(row: Row, marks: PersonMarks): string {
  const absence = row.absentUntil === undefined ? '' : marks.absent(row.absentUntil);
  return row.kind === 'person' ? [absence, row.team?.title, row.email].filter(Boolean).join(' · ') : '';
}

/** Converts rows to picker options, with inactive records labelled and listed last. */
export function asOptions(rows: readonly Row[], marks: PersonMarks): Option[] {
  const activeRows = rows.filter((row) => row.inactive !== true);
  const inactiveRows = rows.filter((row) => row.inactive === true);
  return [
    ...activeRows.map((row) => ({ value: row.id, label: row.title, detail: personDetail(row, marks) })),
    ...inactiveRows.map((row) => ({
      value: row.id,
      label: marks.inactive(row.title),
      detail: personDetail(row, marks),
      left: true as const,
    })),
  ];
}
