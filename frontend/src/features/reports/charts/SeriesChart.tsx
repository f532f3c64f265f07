import { IconCircleX } from '@tabler/icons-react';
import type { CSSProperties } from 'react';
import type { Report } from '@/bridge/api.gen';
import { lazyComponents } from '@/records/lazyComponents';
import { useText } from '@/state/language';
import { CellLink } from './CellLink';
import type { ChartSize } from './Chart';
import classes from './charts.module.css';
import { ChartTooltip } from './ChartTooltip';
import { widthOfLongest } from './labelWidth';
import { Paging, usePage, useTileRows } from './Paging';
import { type Axis, groupSeries, metricSeries, previousSeries, type Series, seriesMax } from './series';
import { useArea } from './useArea';
import { useChartText } from './useChartText';
import { Change, ValueText } from './ValueText';

const { Plot } = lazyComponents(() => import('./Plot'));

/** The most bars or points on one page. It is enough for two series over the days of a year. */
const marksMax = 740;

/** Columns make room for labels up to this width, in em. */
const labelWidthMax = 9;

/** On the wallboard, rows grow by at most this factor to fill their tile. */
const rowStretchMax = 1.3;

export interface SeriesChartProps {
  report: Report;
  category: Axis;
  split?: Axis;
  type: 'bar' | 'column' | 'stacked' | 'line';
  size: ChartSize;
}

/** Shows bars, columns, stacks or lines with their legend, and as many categories as there is room for. */
export function SeriesChart({ report, category, split, type, size }: SeriesChartProps) {
  const t = useText();
  const { describe, locale, number } = useChartText();
  const [ref, area] = useArea();
  const wide = size === 'wide';
  const stacked = type === 'stacked';
  const horizontal = type === 'bar' || (stacked && !category.time);
  const seriesCount = split ? Math.min(split.groups.length, seriesMax) : metricSeries(report, [], '').length;
  const barsPerRow = stacked ? 1 : seriesCount;
  const rowEms = 2 + (stacked ? 1.2 : Math.max(0.8, barsPerRow * 0.55));
  const tileRows = useTileRows(barsPerRow > 2 ? 3 : 6);
  const rowsFitting = { wide: 20, tile: tileRows, wall: area.height / (rowEms * area.em) }[size];
  const labelWidth = Math.min(widthOfLongest(category.groups.map(({ label }) => label)), labelWidthMax) + 0.5;
  const columnsFitting = category.time
    ? marksMax / seriesCount
    : (area.width / area.em - 3) / Math.max(category.ordered && !wide ? 1.5 : labelWidth, barsPerRow);
  const page = usePage(category, horizontal ? rowsFitting : columnsFitting);
  const categories = page.groups;
  const rest = { label: t.charts.rest, format: (value: number) => value.toLocaleString(locale) };
  const series = split
    ? groupSeries(report, categories, split, stacked ? rest : undefined)
    : metricSeries(report, categories, t.charts.previousPeriod);
  const comparesGroups = split !== undefined && report.rows.some(({ previous }) => previous !== undefined);
  const drawn =
    comparesGroups && type === 'line'
      ? [...series, ...series.map((one) => previousSeries(one, t.charts.previousPeriod))]
      : series;
  const height = horizontal ? Math.min(area.height, categories.length * rowEms * rowStretchMax * area.em) : area.height;
  // A target may concern only the total, as when the rows count ratings.
  const target =
    report.rowUnit === report.unit && report.rows.some(({ met }) => met !== undefined) ? report.target : undefined;
  const second = series.find(({ role }) => role === 'second');
  const hiddenSeries = stacked ? 0 : (split?.groups.length ?? 0) - seriesMax;
  const legend = (
    <div className={classes.legend}>
      {(split !== undefined || series.length > 1) &&
        series.map((one, i) => (
          <LegendEntry key={i} series={one} rightAxis={!horizontal && one.unit !== report.rowUnit} />
        ))}
      {comparesGroups &&
        (type === 'line' ? (
          <span>{t.charts.previousDashed}</span>
        ) : (
          <CellLink cell={{ chart: 'pivot' }}>{t.charts.compareInTable}</CellLink>
        ))}
      {target && (
        <span>
          <span className={classes.targetSwatch} />
          {t.charts.target({ target: number(target.text) })}
        </span>
      )}
      {horizontal && !target && categories.some(({ met }) => met === false) && (
        <span>
          <IconCircleX data-tone="bad" aria-hidden />
          {t.charts.targetMissed}
        </span>
      )}
      {split && hiddenSeries > 0 && (
        <CellLink cell={{ chart: 'heatmap' }}>
          {t.charts.more({ dimension: split.label, count: hiddenSeries })}
        </CellLink>
      )}
      <Paging page={page} wide={wide} />
    </div>
  );
  return (
    <>
      {wide && legend}
      <div
        ref={ref}
        className={classes.plotArea}
        data-horizontal={horizontal || undefined}
        style={{ '--rows': `${String(categories.length * rowEms)}em` } as CSSProperties}
      >
        <ChartTooltip categories={categories} series={drawn} horizontal={horizontal}>
          {horizontal && (
            <div className={classes.rows} style={{ height }}>
              {categories.map((group, i) => (
                <CellLink
                  key={group.key}
                  cell={group.cell}
                  at={[0, i]}
                  aria-label={second === undefined ? `${group.label}: ${describe(group)}` : undefined}
                >
                  <span className={classes.rowLabel}>{group.label}</span>
                  <ValueText value={group} />
                  <Change value={group} better={report.better} />
                  {second?.points[i] && (
                    <>
                      <span className={classes.swatch} style={{ color: second.color }} />
                      <ValueText value={second.points[i]} />
                    </>
                  )}
                </CellLink>
              ))}
            </div>
          )}
          {area.width > 0 && (
            <Plot
              {...{ report, category, categories, type, horizontal }}
              series={drawn}
              area={{ ...area, height }}
              target={target?.value}
            />
          )}
        </ChartTooltip>
      </div>
      {!wide && legend}
    </>
  );
}

/** Names a series. The entry of a group opens all of its records. */
function LegendEntry({ series: { label, color, cell }, rightAxis }: { series: Series; rightAxis: boolean }) {
  const t = useText();
  const content = (
    <>
      <span className={classes.swatch} style={{ color }} />
      {rightAxis ? t.charts.rightAxis({ metric: label }) : label}
    </>
  );
  return cell ? (
    <CellLink cell={cell} className={classes.legendLink}>
      {content}
    </CellLink>
  ) : (
    <span>{content}</span>
  );
}
