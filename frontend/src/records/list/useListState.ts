import { useMemo, useState } from 'react';
import type { Row } from '@/bridge/api.gen';
import { readStoredJson, writeStoredJson } from '@/lib/storage';
import { type ListPosition, positionIn, rememberPosition } from '@/state/listMemory';
import type { RecordColumn } from './columns';

type Visibility = Readonly<Record<string, boolean>>;

/** Reports whether a stored value maps a list's columns to booleans that say whether each is shown. */
function isVisibility(value: unknown): value is Visibility {
  return typeof value === 'object' && value !== null && Object.values(value).every((one) => typeof one === 'boolean');
}

/** Returns which columns the user has shown or hidden in a list, and a function that shows or hides one and saves that on this device. */
export function useColumnChoice(list: string): [Visibility, (column: string, visible: boolean) => void] {
  const [visibility, setVisibility] = useState<Visibility>(() => readStoredJson(`columns:${list}`, isVisibility) ?? {});
  return [
    visibility,
    (column, visible) => {
      const next = { ...visibility, [column]: visible };
      setVisibility(next);
      writeStoredJson(`columns:${list}`, next);
    },
  ];
}

/** Reports whether a column is visible: always if it cannot be hidden, or else by the user's choice or the column's default. */
export const isShown = (column: RecordColumn, choice: Visibility): boolean =>
  column.always === true || (choice[column.id] ?? column.shown === true);

type RowAt = (index: number) => Row | undefined;

/** Returns the selected ids without those that have left the list. That is known only if all `total` rows are loaded. */
function stillListed(selected: ReadonlySet<string>, rowAt: RowAt, total: number | undefined): ReadonlySet<string> {
  if (selected.size === 0 || total === undefined) return selected;
  const listed = new Set<string>();
  for (let i = 0; i < total; i++) {
    const row = rowAt(i);
    if (row === undefined) return selected;
    listed.add(row.id);
  }
  return new Set([...selected].filter((id) => listed.has(id)));
}

/** How far from the cursor its row is looked for after the list has changed. */
const followedRowsMax = 200;

/**
 * Returns the index of `pointed` if other rows have pushed it away from the cursor. If it has itself changed or left the list, the cursor
 * stays in place, so that working through a list does not jump to wherever the last edited row went.
 */
function followRow(cursor: number, pointed: Row | undefined, rowAt: RowAt): number {
  if (pointed === undefined || rowAt(cursor)?.id === pointed.id) return cursor;
  for (let i = Math.max(0, cursor - followedRowsMax); i <= cursor + followedRowsMax; i++) {
    const row = rowAt(i);
    if (row?.id === pointed.id) return row.changedAt === pointed.changedAt ? i : cursor;
  }
  return cursor;
}

interface ListState extends ListPosition {
  list: string;
  selected: ReadonlySet<string>;
  /** the row to which the user last moved the cursor, as it was then */
  pointed?: Row | undefined;
}

/**
 * Tracks the active and selected rows. Only the active one is remembered, because a restored selection could be out of sight. `total` is
 * undefined while it loads.
 */
export function useListSelection(list: string, rowAt: RowAt, total: number | undefined) {
  const [state, setState] = useState<ListState>(() => ({ list, ...positionIn(list), selected: new Set() }));
  const followed = followRow(state.cursor, state.pointed, rowAt);
  if (state.list !== list) setState({ list, ...positionIn(list), selected: new Set() });
  else if (followed !== state.cursor) setState({ ...state, cursor: followed });
  const selected = useMemo(() => stillListed(state.selected, rowAt, total), [state.selected, rowAt, total]);
  const update = (part: { cursor?: number; selected?: ReadonlySet<string> }) => {
    const pointing = part.cursor === undefined ? {} : { pointed: rowAt(part.cursor) };
    setState((before) => ({ ...before, ...part, ...pointing }));
    if (part.cursor !== undefined) rememberPosition(list, { cursor: part.cursor });
  };
  const select = (row: Row, index: number, range: boolean) => {
    const next = new Set(selected);
    if (range) {
      const [from, to] = [Math.min(state.cursor, index), Math.max(state.cursor, index)];
      for (let i = from; i <= to; i++) {
        const between = rowAt(i);
        if (between !== undefined) next.add(between.id);
      }
    } else if (!next.delete(row.id)) next.add(row.id);
    update({ selected: next, cursor: index });
  };
  return {
    cursor: state.cursor,
    selected,
    select,
    selectAll: (rows: readonly Row[]) => {
      update({ selected: new Set(rows.map((row) => row.id)) });
    },
    clear: () => {
      update({ selected: new Set() });
    },
    point: (cursor: number) => {
      update({ cursor });
    },
  };
}
