import { Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { reportQueries } from '@/bridge/reports';
import { labelFromKey } from '@/lib/i18n';
import { useFieldLabelByName } from '@/records/kinds';
import { formatPercentages } from '@/lib/numbers';
import { useLanguage, useText } from '@/state/language';
import { describeError } from '@/state/toasts';
import { Chart, type ChartProps } from './Chart';
import classes from './reports.module.css';
import { withSupportedOptions } from './options';
import { explorerPath } from './ReportsNav';

/** Shows a computed report: its total, the trend against the previous period, and its chart. */
export function ReportView({ note, ...chart }: ChartProps & { note?: string }) {
  const t = useText();
  const language = useLanguage();
  const { report, question } = chart;
  const totalText = formatPercentages(report.text, language);
  const { label, by, total, before, better } = report;
  const trend = total === null || before?.value == null ? undefined : Math.sign(total - before.value);
  const verdict = [t.reports.worse, '', t.reports.better][(trend ?? 0) * better + 1];
  return (
    <section className={classes.tile} aria-label={[label, by, ...report.where].filter(Boolean).join(' · ')}>
      <h2>
        {label} <span className={classes.small}>{[report.grouping, ...report.where].filter(Boolean).join(' · ')}</span>
      </h2>
      <Group gap="0 12px" align="baseline">
        <Link
          to={explorerPath}
          search={{ ...question, row: '' }}
          className={`num ${classes.total ?? ''}`}
          aria-label={`${label}: ${totalText}`}
        >
          {totalText}
        </Link>
        {trend !== undefined && before !== undefined && (
          <span className={classes.small} title={before.label}>
            {['▼', '=', '▲'][trend + 1]}{' '}
            {[verdict, t.reports.before({ value: formatPercentages(before.text, language) })]
              .filter(Boolean)
              .join(', ')}
          </span>
        )}
      </Group>
      <div className={classes.small}>{[report.detail, note, ...(report.notes ?? [])].filter(Boolean).join(' · ')}</div>
      <Chart {...chart} />
    </section>
  );
}

/** Loads and shows one metric. Of the dashboard's filters, it applies those that the metric supports. */
export function Tile({
  question: tileQuery,
  dashboardFilters = [],
  table,
}: Pick<ChartProps, 'question' | 'table'> & { dashboardFilters?: readonly string[] }) {
  const t = useText();
  const language = useLanguage();
  const metrics = useQuery(reportQueries.all(language)).data?.figures;
  const metric = metrics?.find(({ name }) => name === tileQuery.figure);
  const isSupported = (filter: string) => metric?.fields.some(({ key }) => filter.startsWith(`${key}=`)) === true;
  const reportQuery = withSupportedOptions(
    { ...tileQuery, where: [...(tileQuery.where ?? []), ...dashboardFilters.filter(isSupported)] },
    metric,
  );
  const labelByName = useFieldLabelByName();
  const ignoredFilters = dashboardFilters
    .filter((filter) => !isSupported(filter))
    .map((filter) => labelByName(filter.split('=')[0] ?? ''));
  const { data, error } = useQuery({ ...reportQueries.report(reportQuery, language), enabled: metric !== undefined });
  if (data === undefined || error !== null)
    return (
      <div className={classes.tile} aria-busy={error === null}>
        {metrics !== undefined && <h2>{metric?.label ?? labelFromKey(t, tileQuery.figure)}</h2>}
        <p className="muted">{error === null ? t.reports.calculating : describeError(error).message}</p>
      </div>
    );
  return (
    <ReportView
      report={data}
      question={reportQuery}
      table={table}
      note={ignoredFilters.length > 0 ? t.reports.unfiltered({ filters: ignoredFilters.join(', ') }) : ''}
    />
  );
}
