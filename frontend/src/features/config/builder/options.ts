import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import type { Mapping } from '../formValue';
import { keyOf, labelOf } from './formEdits';

export interface Option {
  value: string;
  label: string;
}

export const optionOf = (item: Mapping): Option => ({ value: keyOf(item), label: labelOf(item) });

/**
 * Returns the options of a select without repeated values, which Mantine refuses, followed by any chosen values that are not among them,
 * so that what a file says stays visible.
 */
export function including(options: readonly Option[], chosen: readonly string[] = []): Option[] {
  const all = [...options, ...chosen.filter((value) => value !== '').map((value) => ({ value, label: value }))];
  const byValue = new Map<string, Option>();
  for (const option of all) if (!byValue.has(option.value)) byValue.set(option.value, option);
  return [...byValue.values()];
}

/** Returns the records of a kind as options. Configuration files refer to records by name, so that is also their value. */
export function useNameOptions(kind: string): Option[] {
  const rows = useQuery(queries.allRecords([kind], { view: 'all', sort: 'title' })).data ?? [];
  return rows.map(({ title }) => ({ value: title, label: title }));
}
