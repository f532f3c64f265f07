import { useMemo } from 'react';
import { useLanguage, useText } from '@/state/language';
import { useHiddenFields } from '@/records/kinds';
import { columnsOf, type RecordColumn } from './columns';
import type { ListLayoutProps } from './RecordsFrame';
import { isShown, useColumnChoice } from './useListState';

interface Columns {
  columns: readonly RecordColumn[];
  /** the visible columns, as a memoised array */
  seen: readonly RecordColumn[];
  /** the IDs of the visible columns that can be hidden */
  ids: readonly string[];
  /** the fields to request from the server for the visible columns */
  fields: readonly string[];
  choose: (column: string, visible: boolean) => void;
}

/**
 * Returns a list's columns, the visible ones and a function that shows or hides one. The choice is kept in the query if that names columns,
 * as a saved view's does, and otherwise on this device.
 */
export function useColumns({ listing, kind, query, onQuery }: ListLayoutProps): Columns {
  const t = useText();
  const language = useLanguage();
  const [choice, choose] = useColumnChoice(listing.name ?? listing.kinds[0] ?? '');
  const hiddenFields = useHiddenFields(kind?.name ?? '');
  const { view } = query;
  const own = listing.columns;
  const columns = useMemo(
    () => columnsOf(t, language, kind, own?.(t, language, view) ?? []),
    [t, language, kind, own, view],
  );
  const named = query.columns?.join(' ');
  const seen = useMemo(() => {
    const wanted = named?.split(' ');
    return columns.filter((column) =>
      wanted === undefined ? isShown(column, choice) : column.always === true || wanted.includes(column.id),
    );
  }, [columns, choice, named]);
  const ids = seen.filter((column) => column.always !== true).map((column) => column.id);
  const fields = [...new Set(seen.flatMap((column) => [column.field ?? [], column.extraFields ?? []].flat()))];
  const needsCurrency = seen.some(({ money }) => money === true) && columns.some(({ field }) => field === 'currency');
  if (needsCurrency && !fields.includes('currency')) fields.push('currency');
  return {
    columns: columns.filter((column) => seen.includes(column) || !hiddenFields.includes(column.id)),
    seen,
    ids,
    fields: fields.length === 0 ? ['-'] : fields,
    choose: (column, visible) => {
      if (query.columns === undefined) choose(column, visible);
      else onQuery({ ...query, columns: visible ? [...ids, column] : ids.filter((id) => id !== column) });
    },
  };
}
