import type { Row } from '@/bridge/api.gen';
import type { Option } from '@/ui/inputs/pickerOptions';

/** Of people nobody means those who have left, unless they are typed: then they come last, marked. */
export function offeredOf(target: string, q: string): { active?: string[] } {
  return target === 'person' && q === '' ? { active: ['yes', '-'] } : {};
}

export function asOptions(rows: readonly Row[], inactive: (name: string) => string): Option[] {
  const here = rows.filter((row) => row.inactive !== true);
  const left = rows.filter((row) => row.inactive === true);
  return [
    ...here.map((row) => ({ value: row.id, label: row.title })),
    ...left.map((row) => ({ value: row.id, label: inactive(row.title), left: true as const })),
  ];
}
