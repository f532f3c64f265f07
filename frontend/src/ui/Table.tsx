import type { ReactNode } from 'react';
import classes from './Table.module.css';

export interface TableColumn {
  /** empty for a column that has no heading */
  label: string;
  /** shown in place of a heading, such as a checkbox that selects every row */
  control?: ReactNode;
  /** only screen readers get the heading */
  hidden?: true;
  /** right-aligned, with digits of equal width */
  numeric?: true;
  /** its cells are the headings of their rows */
  rowHeader?: true;
  /** applies to the column's cells, but not to its heading */
  className?: string | undefined;
}

export interface TableRow {
  key: string;
  cells: readonly ReactNode[];
  isTotal?: true;
  className?: string | undefined;
}

interface TableProps {
  /** the accessible name, unless there is a caption */
  label?: string;
  caption?: string;
  /** empty for a table without headings */
  columns: readonly TableColumn[];
  rows: readonly TableRow[];
  /** `multiline` suits cells of several lines, and `plain` has no lines between its rows. */
  variant?: 'multiline' | 'plain';
  /** scrolls sideways when it is too wide, in a region that `label` names */
  scrollable?: boolean;
  className?: string | undefined;
}

/** A table that renders all of its rows. Lists of records use the virtual `RecordTable`. */
export function Table({ label, caption, columns, rows, variant, scrollable = false, className = '' }: TableProps) {
  const table = (
    <table
      className={`${classes.table ?? ''} ${className}`}
      data-variant={variant}
      aria-label={scrollable ? undefined : label}
    >
      {caption !== undefined && <caption>{caption}</caption>}
      {columns.length > 0 && (
        <thead className={columns.every(({ hidden }) => hidden) ? 'srOnly' : undefined}>
          <tr>
            {columns.map((column, i) =>
              column.label === '' ? (
                <td key={i}>{column.control}</td>
              ) : (
                <th key={i} scope="col" data-numeric={column.numeric}>
                  {column.hidden ? <span className="srOnly">{column.label}</span> : column.label}
                </th>
              ),
            )}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map((row) => (
          <tr key={row.key} className={row.className} data-total={row.isTotal}>
            {row.cells.map((cell, i) => {
              const column = columns[i];
              const Cell = column?.rowHeader ? 'th' : 'td';
              return (
                <Cell
                  key={i}
                  scope={column?.rowHeader && 'row'}
                  className={column?.className}
                  data-numeric={column?.numeric}
                >
                  {cell}
                </Cell>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
  if (!scrollable) return table;
  return (
    // Focusable so that a wide table can be scrolled with the keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div className={classes.scroll} role="region" aria-label={label} tabIndex={0}>
      {table}
    </div>
  );
}
