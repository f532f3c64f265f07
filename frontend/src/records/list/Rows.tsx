import { Checkbox } from '@mantine/core';
import { IconArrowDown, IconArrowUp } from '@tabler/icons-react';
import { memo, type MouseEvent, type RefObject, useEffect, useMemo, useRef } from 'react';
import type { RecordRow } from '@/bridge/api.gen';
import { openTab } from '@/bridge/window';
import { useText } from '@/state/language';
import { useRecordPath } from '@/records/kinds';
import { rowClickTarget } from '@/records/links';
import type { VirtualRows, VirtualRow } from '@/ui/useVirtualRows';
import { computeGridLayout, type RecordColumn } from './columns';
import classes from './records.module.css';

interface RowsProps {
  virtualRows: VirtualRows;
  /** the first rows of the list, which determine the column widths */
  firstRows: readonly RecordRow[];
  rowAt: (index: number) => RecordRow | undefined;
  /** the visible columns; the array must keep its identity while they are unchanged */
  columns: readonly RecordColumn[];
  sort: string;
  onSort: (column: string) => void;
  cursor: number;
  selected: ReadonlySet<string>;
  /** the whole list is selected, including rows that are not loaded */
  all: boolean;
  onSelect: (row: RecordRow, index: number, range: boolean) => void;
  onSelectAll: (rows: readonly RecordRow[]) => void;
  onOpen: (row: RecordRow, index: number) => void;
  /** the pointer has moved onto a row */
  onPoint: (row: RecordRow) => void;
}

/** Returns the DOM id of the table row at an index, by which the grid names its active row. */
export const rowId = (index: number): string => `row-${String(index)}`;

/**
 * Renders the table's header and the visible rows. The header has sortable columns and a checkbox that selects the rows currently rendered,
 * not the whole list. Rows that are still loading appear as placeholders.
 */
export function Rows(props: RowsProps) {
  const {
    virtualRows: { items, height },
    rowAt,
    columns,
    cursor,
    selected,
    all,
  } = props;
  const t = useText();
  const loaded = useLoadedRows(rowAt, items[0]?.index ?? 0, items.at(-1)?.index ?? -1);
  const { firstRows, sort } = props;
  const { template, minWidth } = useMemo(() => computeGridLayout(columns, firstRows, sort), [columns, firstRows, sort]);
  const allChosen = all || (loaded.length > 0 && loaded.every((row) => selected.has(row.id)));
  const handlers = useRef<RowHandlers>(props);
  useEffect(() => {
    handlers.current = props;
  });

  return (
    <>
      <div className={classes.head} role="row" style={{ gridTemplateColumns: template, minWidth }} aria-rowindex={1}>
        <div role="columnheader" className={classes.check}>
          <Checkbox
            size="xs"
            tabIndex={-1}
            aria-label={t.tickets.selectAll}
            checked={allChosen}
            onChange={() => {
              props.onSelectAll(allChosen ? [] : loaded);
            }}
          />
        </div>
        {columns.map((column) => (
          <HeadCell key={column.id} column={column} sort={props.sort} onSort={props.onSort} />
        ))}
      </div>
      <div className={classes.rows} role="rowgroup" style={{ height, minWidth }}>
        {items.map((item) => {
          const row = rowAt(item.index);
          const at = { ...item, template, minWidth };
          if (row === undefined) return <SkeletonRow key={item.index} {...at} />;
          return (
            <ListedRow
              key={item.index}
              {...at}
              row={row}
              columns={columns}
              cursor={item.index === cursor}
              selected={all || selected.has(row.id)}
              handlers={handlers}
            />
          );
        })}
      </div>
    </>
  );
}

/** Returns the loaded rows in a range, as a memoised array. */
function useLoadedRows(rowAt: RowsProps['rowAt'], first: number, last: number): RecordRow[] {
  return useMemo(() => {
    const rows: RecordRow[] = [];
    for (let i = first; i <= last; i++) {
      const row = rowAt(i);
      if (row !== undefined) rows.push(row);
    }
    return rows;
  }, [rowAt, first, last]);
}

type RowHandlers = Pick<RowsProps, 'onSelect' | 'onOpen' | 'onPoint'>;

/** Stops a middle click from starting autoscroll and a Shift+click from selecting text. */
function preventMouseDefaults(event: MouseEvent): void {
  if (event.button === 1 || event.shiftKey) event.preventDefault();
}

interface RowLayout extends VirtualRow {
  template: string;
  minWidth: number;
}

const rowStyle = ({ template, minWidth, size, start }: RowLayout) => ({
  gridTemplateColumns: template,
  minWidth,
  height: size,
  transform: `translateY(${String(start)}px)`,
});

/** A placeholder for a row whose page is still loading. */
function SkeletonRow(place: RowLayout) {
  return (
    <div className={classes.row} style={rowStyle(place)} role="row" aria-rowindex={place.index + 2} aria-busy>
      <div role="gridcell" />
      <div role="gridcell" className={classes.cell}>
        <div className={classes.skeleton} />
      </div>
    </div>
  );
}

interface TableRowProps extends RowLayout {
  row: RecordRow;
  columns: readonly RecordColumn[];
  cursor: boolean;
  selected: boolean;
  /** the current handlers, kept in a ref so that moving the cursor renders only two rows */
  handlers: RefObject<RowHandlers>;
}

/** One memoised table row. A click opens the record, a middle or Ctrl+click opens a tab, and Shift+click selects a range. */
const ListedRow = memo(function ListedRow(props: TableRowProps) {
  const { row: data, columns, index, cursor, selected, handlers } = props;
  const t = useText();
  const pathOf = useRecordPath();
  // A colleague's edit can put another record into this row while the mouse button is down.
  const pressed = useRef<RecordRow>(null);
  const press = (event: MouseEvent) => {
    const record = pressed.current ?? data;
    pressed.current = null;
    if (event.shiftKey && (event.target as Element).closest('a, button, input, label') === null) {
      handlers.current.onSelect(data, index, true);
      return;
    }
    const where = rowClickTarget(event);
    if (where === 'here') handlers.current.onOpen(record, index);
    else if (where === 'tab') openTab(pathOf(record));
  };
  return (
    // The grid handles the keyboard and identifies the active row.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events
    <div
      id={rowId(index)}
      className={classes.row}
      style={rowStyle(props)}
      role="row"
      tabIndex={-1}
      aria-rowindex={index + 2}
      aria-selected={selected}
      data-cursor={cursor}
      onClick={press}
      onAuxClick={press}
      onMouseDown={(event) => {
        pressed.current = data;
        preventMouseDefaults(event);
      }}
      onPointerLeave={() => {
        pressed.current = null;
      }}
      onPointerEnter={() => {
        handlers.current.onPoint(data);
      }}
    >
      <div role="gridcell" className={classes.check}>
        <input
          type="checkbox"
          className={classes.tick}
          tabIndex={-1}
          aria-label={t.tickets.selectRow({ title: data.title })}
          checked={selected}
          onChange={(e) => {
            handlers.current.onSelect(
              data,
              index,
              (e.nativeEvent as unknown as { shiftKey?: boolean }).shiftKey === true,
            );
          }}
        />
      </div>
      {columns.map((column) => (
        <div key={column.id} role="gridcell" className={classes.cell}>
          {column.cell(data, index)}
        </div>
      ))}
    </div>
  );
});

/** A column header, which is a sort button unless the server cannot sort by the column. */
function HeadCell({
  column: { id, label, unsorted = false },
  sort,
  onSort,
}: {
  column: RecordColumn;
  sort: string;
  onSort: (column: string) => void;
}) {
  const t = useText();
  const active = sort === id || sort === `-${id}`;
  const down = sort.startsWith('-');
  const Arrow = down ? IconArrowDown : IconArrowUp;
  if (unsorted)
    return (
      <div role="columnheader" className={classes.headCell}>
        <span className={classes.sort}>
          <span className="ellipsis">{label}</span>
        </span>
      </div>
    );
  return (
    <div
      role="columnheader"
      className={classes.headCell}
      aria-sort={active ? (down ? 'descending' : 'ascending') : 'none'}
    >
      <button
        type="button"
        className={classes.sort}
        tabIndex={-1}
        onClick={() => {
          onSort(id);
        }}
        aria-label={t.common.sortBy({ column: label })}
        title={t.common.sortBy({ column: label })}
      >
        <span className="ellipsis">{label}</span>
        {active && <Arrow size={13} stroke={2} aria-label={down ? t.common.sortedDown : t.common.sortedUp} />}
      </button>
    </div>
  );
}
