import type { ReactNode } from 'react';
import classes from './reports.module.css';

export interface MetricTableColumn {
  label: string;
  /** the column is numeric and right-aligned */
  numeric?: true;
}

export interface MetricTableRow {
  key: string;
  cells: readonly ReactNode[];
  /** the row is a total */
  isTotal?: true;
}

/** A report table whose numeric columns are right-aligned. It computes no totals; rows marked `isTotal` are styled as such. */
export function MetricTable({
  label,
  columns,
  rows,
}: {
  label: string;
  columns: readonly MetricTableColumn[];
  rows: readonly MetricTableRow[];
}) {
  const cellClass = (i: number) => (columns[i]?.numeric === true ? `num ${classes.right ?? ''}` : undefined);
  return (
    // Focusable so that a wide table can be scrolled with the keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div className={classes.scroll} role="region" aria-label={label} tabIndex={0}>
      <table className={classes.table}>
        <thead>
          <tr>
            {columns.map((column, i) => (
              <th key={column.label} scope="col" className={cellClass(i)}>
                {column.label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.key} className={row.isTotal === true ? classes.sum : undefined}>
              {row.cells.map((cell, i) => (
                <td key={columns[i]?.label} className={cellClass(i)}>
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
