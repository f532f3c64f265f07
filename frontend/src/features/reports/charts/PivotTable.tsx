import type { CSSProperties } from 'react';
import type { Report } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { CellLink } from './CellLink';
import type { ChartSize } from './Chart';
import classes from './charts.module.css';
import { widthOfLongest } from './labelWidth';
import { Paging, usePage, useTileRows } from './Paging';
import { type Axis, crossingsOf, type Point, previousOf, totalOf } from './series';
import { useArea } from './useArea';
import { useChartText } from './useChartText';
import { Change, ValueText } from './ValueText';

interface PivotTableProps {
  report: Report;
  down: Axis;
  across: Axis;
  /** Shades the cells by value, which makes it a heat map. */
  shaded: boolean;
  size: ChartSize;
}

/** Shows a report with two dimensions as a table with the totals of its rows and columns. */
export function PivotTable({ report, down, across, shaded, size }: PivotTableProps) {
  const t = useText();
  const { describe, number, tick, withBasis } = useChartText();
  const [ref, { width, height, em }] = useArea();
  const compared = report.rows.some(({ previous }) => previous !== undefined);
  const wide = size === 'wide';
  const judged = report.rows.some(({ met }) => met !== undefined);
  const hasBasis = report.basis !== undefined;
  // These estimates, in em, decide how many rows and columns a tile has room for.
  const rowHeight = 2.2 + (hasBasis ? 1.4 : 0) + (compared ? 3.4 : 0);
  const note = compared ? withBasis(totalOf(report)) : `(${report.basis ?? ''})`;
  // In a wide table, the notes below a value wrap.
  const totalWidth = widthOfLongest([report.text, ...(wide ? note.split(' ') : [note])]);
  const headingWords = across.groups.flatMap((group) => tick(across, group).split(' '));
  const valueWidth = widthOfLongest(report.rows.map(({ text }) => text)) + (judged ? 1.4 : 0);
  const columnWidth = Math.max(
    wide ? 0 : across.time ? 3.8 : 5,
    1 + totalWidth,
    1 + valueWidth,
    1.2 + widthOfLongest(headingWords),
  );
  const tileRows = useTileRows(6);
  const rows = usePage(down, { wide: 25, tile: tileRows, wall: (height / em - 3.4) / rowHeight - 1 }[size]);
  const fitting = Math.min(width / em - 8, (0.76 * width) / em) / columnWidth - 1;
  const columns = usePage(
    across,
    { wide: fitting, tile: across.time ? fitting : Math.max(fitting, 8), wall: fitting }[size],
    wide,
  );
  const at = crossingsOf(report);
  const sorted = report.rows.filter(({ value }) => value !== null).sort((a, b) => (a.value ?? 0) - (b.value ?? 0));
  const [lowest, highest] = [sorted[0], sorted.at(-1)];
  const shadeOf = (value: number) =>
    (value - (lowest?.value ?? 0)) / ((highest?.value ?? 0) - (lowest?.value ?? 0) || 1);
  const { total } = t.charts;
  const cell = (point: Point | undefined, label: string, x: number, y: number) => {
    if (point === undefined) return <td key={x} />;
    const isTotal = x === columns.groups.length || y === rows.groups.length;
    const shade = shaded && !isTotal && point.value !== null ? shadeOf(point.value) : undefined;
    const previous = previousOf(point);
    const description = `${label}: ${describe(point)}`;
    return (
      <td
        key={x}
        className={isTotal ? classes.sum : shade === undefined ? undefined : classes.shaded}
        data-met={point.met}
        style={{ '--shade': shade } as CSSProperties}
      >
        <CellLink cell={point.cell} at={[x + 1, 2 * y]} aria-label={description} title={description}>
          <ValueText value={{ ...point, missing: undefined }} />
          <Change value={point} better={report.better} />
        </CellLink>
        {previous?.value != null && (
          <CellLink
            cell={previous.cell}
            at={[x + 1, 2 * y + 1]}
            className={classes.basis}
            aria-label={`${label}, ${t.charts.previousPeriod}: ${t.charts.was({ value: describe(previous) })}`}
          >
            {t.charts.was({ value: withBasis(previous) })}
          </CellLink>
        )}
      </td>
    );
  };
  const legend = (
    <div className={classes.legend}>
      {shaded && wide && !judged && lowest && highest && (
        <span>
          {number(lowest.text)} <span className={classes.shades} /> {number(highest.text)}
        </span>
      )}
      <Paging page={rows} wide={wide} />
      <Paging page={columns} wide={wide} />
      {size !== 'wall' &&
        [...new Set(report.rows.flatMap(({ missing }) => missing ?? []))].map((reason) => (
          <span key={reason}>– {reason}</span>
        ))}
    </div>
  );
  return (
    <>
      {wide && legend}
      <div ref={ref} className={classes.tableArea}>
        <table className={classes.table} data-pivot aria-label={report.title}>
          <thead>
            <tr>
              <th scope="col">{down.label}</th>
              {columns.groups.map((column) => (
                <th key={column.key} scope="col" title={column.label}>
                  {tick(across, column)}
                </th>
              ))}
              <th scope="col">{total}</th>
            </tr>
          </thead>
          <tbody>
            {rows.groups.map((row, y) => (
              <tr key={row.key}>
                <th scope="row">
                  <CellLink cell={row.cell} at={[0, 2 * y]} title={row.label}>
                    {row.label}
                  </CellLink>
                </th>
                {columns.groups.map((column, x) => cell(at(row, column), `${row.label}, ${column.label}`, x, y))}
                {cell(row, `${row.label}, ${total}`, columns.groups.length, y)}
              </tr>
            ))}
            <tr className={classes.sum}>
              <th scope="row">
                <CellLink cell={{}} at={[0, 2 * rows.groups.length]}>
                  {total}
                </CellLink>
              </th>
              {columns.groups.map((column, x) => cell(column, `${total}, ${column.label}`, x, rows.groups.length))}
              {cell(totalOf(report), total, columns.groups.length, rows.groups.length)}
            </tr>
          </tbody>
        </table>
      </div>
      {!wide && legend}
    </>
  );
}
