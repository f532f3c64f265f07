import type { ReactNode } from 'react';
import classes from './reports.module.css';

export interface FigureColumn {
  label: string;
  /** amounts and counts stand on the right */
  figure?: true;
}

export interface FigureRow {
  key: string;
  cells: readonly ReactNode[];
  /** a sum of the others */
  sum?: true;
}

/** A table of figures that is read from top to bottom, with its sums at the end. */
export function FigureTable({
  label,
  columns,
  rows,
}: {
  label: string;
  columns: readonly FigureColumn[];
  rows: readonly FigureRow[];
}) {
  const place = (i: number) => (columns[i]?.figure === true ? `num ${classes.right ?? ''}` : undefined);
  return (
    // A table that is wider than its place is scrolled, by keyboard too.
    // eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div className={classes.scroll} role="region" aria-label={label} tabIndex={0}>
      <table className={classes.table}>
        <thead>
          <tr>
            {columns.map((column, i) => (
              <th key={column.label} scope="col" className={place(i)}>
                {column.label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.key} className={row.sum === true ? classes.sum : undefined}>
              {row.cells.map((cell, i) => (
                <td key={columns[i]?.label} className={place(i)}>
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
