import { Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { reportQueries } from '@/bridge/reports';
import { fieldLabel } from '@/lib/i18n';
import { useLanguage, useText } from '@/state/language';
import { describeError } from '@/state/toasts';
import { Chart, type ChartProps } from './Chart';
import classes from './reports.module.css';
import { withSupportedOptions } from './options';
import { explore } from './ReportsNav';

/** A figure, how it compares with the period before, and its rows. */
export function Shown({ note, ...chart }: ChartProps & { note?: string }) {
  const t = useText();
  const { report, question } = chart;
  const { label, by, total, before, better } = report;
  const change = total === null || before?.value == null ? undefined : Math.sign(total - before.value);
  const verdict = [t.figures.worse, '', t.figures.better][(change ?? 0) * better + 1];
  return (
    <section className={classes.tile} aria-label={[label, by, ...report.where].filter(Boolean).join(' · ')}>
      <h2>
        {label}{' '}
        <span className={classes.small}>
          {[by !== '' && t.figures.by(by), ...report.where].filter(Boolean).join(' · ')}
        </span>
      </h2>
      <Group gap="0 12px" align="baseline">
        <Link
          to={explore}
          search={{ ...question, row: '' }}
          className={`num ${classes.total ?? ''}`}
          aria-label={`${label}: ${report.text}`}
        >
          {report.text}
        </Link>
        {change !== undefined && before !== undefined && (
          <span className={classes.small} title={before.label}>
            {['▼', '=', '▲'][change + 1]} {[verdict, t.figures.before(before.text)].filter(Boolean).join(', ')}
          </span>
        )}
      </Group>
      <div className={classes.small}>{[report.detail, note, ...(report.notes ?? [])].filter(Boolean).join(' · ')}</div>
      <Chart {...chart} />
    </section>
  );
}

/** Asks for a figure. Of the filters around it, it takes those that the figure has. */
export function Tile({
  question: own,
  around = [],
  table,
}: Pick<ChartProps, 'question' | 'table'> & { around?: readonly string[] }) {
  const t = useText();
  const language = useLanguage();
  const figure = useQuery(reportQueries.all(language)).data?.figures.find(({ name }) => name === own.figure);
  const fits = (filter: string) => figure?.fields.some(({ key }) => filter.startsWith(`${key}=`)) === true;
  const question = withSupportedOptions({ ...own, where: [...(own.where ?? []), ...around.filter(fits)] }, figure);
  const left = around.filter((one) => !fits(one)).map((one) => fieldLabel(t, one.split('=')[0] ?? '', one));
  const { data, error } = useQuery({ ...reportQueries.report(question, language), enabled: figure !== undefined });
  if (data === undefined || error !== null)
    return (
      <div className={classes.tile} aria-busy={error === null}>
        <h2>{figure?.label ?? own.figure}</h2>
        <p className="muted">{error === null ? t.figures.reckoning : describeError(error).sentence}</p>
      </div>
    );
  return (
    <Shown
      report={data}
      question={question}
      table={table}
      note={left.length > 0 ? t.figures.unfiltered(left.join(', ')) : ''}
    />
  );
}
