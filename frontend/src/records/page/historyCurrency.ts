import type { HistoryEntry, Meta } from '@/bridge/api.gen';
import { currencyOf } from '../fields/spec';

/** Returns the currency of a record's amounts before and after the edit of `row`, because the currency itself can be edited. */
export function currenciesAt(
  meta: Meta | undefined,
  history: readonly HistoryEntry[],
  row: HistoryEntry,
): { before: string; after: string } {
  const edits = history
    .filter(({ field, result }) => field === 'currency' && result !== 'parked' && result !== 'poison')
    .sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  const last = edits.filter(({ at }) => Date.parse(at) <= Date.parse(row.at)).at(-1);
  const code = (value: unknown) => currencyOf(meta, typeof value === 'string' ? value : null);
  const after = code(last === undefined ? edits[0]?.from : last.to);
  return { before: last?.edit === row.edit ? code(last.from) : after, after };
}
