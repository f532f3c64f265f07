import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { Gauge } from '@/bridge/api.gen';
import type { ReportQuery } from '@/bridge/reports';
import { reportApi, reportQueries } from '@/bridge/reports';
import { formatPercentages, formatTypedDecimal } from '@/lib/numbers';
import { useLanguage, useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { AreaPage } from '@/ui/area';
import shared from '@/ui/area.module.css';
import type { SectionProps } from '@/records/feature';
import { StatusLight } from '@/entities/reports/StatusLight';
import { useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { NewButton } from '@/records/page/NewButton';
import { fieldNamed } from '@/records/page/RecordPage';
import { Empty, Loaded } from '@/ui/states';
import { findScopeId, scopes } from './scopes';
import { ReportExportButtons } from './Selectors';
import classes from './reports.module.css';
import { Tile } from './Tile';
import { ReportResult } from './ReportResult';
import { explorerPath, ReportsNav } from './ReportsNav';
import { ListButton } from '@/records/page/ListButton';

/** Returns the report query for the metric of a target or improvement, grouped by time unless it has its own grouping. */
const toReportQuery = ({ figure, by, period, where, statistic }: Gauge): ReportQuery => ({
  figure,
  by: by || 'time',
  period,
  where,
  statistic,
});

/** Shows whether a target is met, missed or not measured yet, or the error in its definition. */
function TargetStatus({ target: { reached, mistake } }: { target: Gauge }) {
  const messages = useText().reports;
  if (mistake !== undefined) return <span role="alert">{mistake}</span>;
  if (reached === undefined) return <StatusLight status="none" label={messages.unknown} />;
  return <StatusLight status={reached ? 'green' : 'red'} label={reached ? messages.reached : messages.missed} />;
}

/** Lists targets with their current value, which links to the report builder, and whether each is met. */
function TargetList({ targets }: { targets: readonly Gauge[] }) {
  const t = useText();
  const language = useLanguage();
  return (
    <ul className={shared.lines}>
      {targets.map((gauge) => (
        <li key={gauge.record.id}>
          <div className={shared.wide}>
            <RecordLink record={gauge.record} />
            <div className="muted">
              {[gauge.report?.subject, ...(gauge.report?.where ?? []), gauge.report?.period].join(' · ')}
            </div>
          </div>
          <span className="muted">
            {t.fields.target}: {formatTypedDecimal(gauge.target, language) || '–'}
          </span>
          {gauge.report !== undefined && (
            <Link to={explorerPath} search={toReportQuery(gauge)}>
              {formatPercentages(gauge.report.text, language)}
            </Link>
          )}
          <TargetStatus target={gauge} />
        </li>
      ))}
    </ul>
  );
}

/** Lists all service targets and whether they are met. */
export function TargetsScreen() {
  const t = useText();
  const language = useLanguage();
  const kind = useKind('service_target');
  const query = useQuery(reportQueries.targets(language));
  return (
    <AreaPage
      title={kind.texts(t).plural}
      nav={<ReportsNav />}
      actions={
        <>
          <ListButton kind="measurement" />
          <NewButton kind={kind.kind} primary />
        </>
      }
    >
      <Loaded query={query}>
        {({ targets }) =>
          targets.length === 0 ? (
            <Empty icon={kind.icon} title={t.reports.noTargets} hint={t.reports.noTargetsHint} />
          ) : (
            <TargetList targets={targets} />
          )
        }
      </Loaded>
    </AreaPage>
  );
}

/** Charts a record's metric against its own target only. The target of a count or a sum does not apply to a single interval. */
function MetricTrend({ gauge }: { gauge: Gauge }) {
  const hasTargetLine = gauge.mistake === undefined && gauge.report?.additive === false;
  return <ReportResult question={{ ...toReportQuery(gauge), target: hasTargetLine ? gauge.target : '' }} />;
}

/**
 * Shows the metric that a target or an improvement refers to, with any target value and whether it is met. An improvement gets a button
 * that stores the current value as its baseline while proposed, or as its result while under way.
 */
export function RecordMetric({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const gauge = useQuery(reportQueries.gauge(record.id, language)).data;
  const status = fieldNamed(record, 'status')?.value;
  const resultField = status === 'proposed' ? 'baseline' : 'measured_result';
  const measuring = useAction(() => reportApi.measure(record.id, resultField, language));
  if (gauge === undefined) return null;
  return (
    <Section title={t.fields.figure} hint={gauge.report?.period}>
      <div>{gauge.figure === '' ? <p>{t.reports.noMetric}</p> : <MetricTrend gauge={gauge} />}</div>
      <Group mt="sm">
        {gauge.target !== '' && (
          <>
            {t.fields.target}: {formatTypedDecimal(gauge.target, language)} <TargetStatus target={gauge} />
          </>
        )}
        {gauge.report !== undefined && (status === 'proposed' || status === 'under_way') && (
          <Button variant="default" onClick={measuring.run}>
            {t.reports.measure[resultField]}
          </Button>
        )}
      </Group>
    </Section>
  );
}

/**
 * Shows SLA compliance and satisfaction over 90 days, and the service targets, for the scope of a customer or a service review. Buttons
 * export last month's service report and create a target.
 */
export function ServicePerformance({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const [target, review] = [useKind('service_target'), useKind('service_review')];
  const where = scopes.flatMap((kind) => {
    const id = record.kind === kind ? record.id : fieldNamed(record, kind)?.value;
    return typeof id === 'string' && id !== '' ? [`${kind}=${id}`] : [];
  });
  const targets = (useQuery(reportQueries.targets(language)).data?.targets ?? []).filter((gauge) =>
    where.every((filter) => gauge.where.includes(filter)),
  );
  const customer = findScopeId(where, 'customer');
  return (
    <Section title={t.reports.explore} hint={t.reportPeriods.last90Days}>
      <div className={classes.tiles}>
        <Tile question={{ figure: 'sla', by: 'clock', period: '90d', where }} />
        <Tile question={{ figure: 'satisfaction', by: 'mark', period: '90d', where }} />
      </div>
      <TargetList targets={targets} />
      <Group mt="sm">
        {t.reports.lastMonth}{' '}
        <ReportExportButtons
          question={{ figure: 'service', period: 'last_month', where }}
          title={t.reports.serviceReport}
        />
        <NewButton kind={target.kind} />
        {customer !== undefined && (
          <Link to={review.list.to} search={{ view: 'all', filter: `customer:${customer}` }}>
            {review.texts(t).plural}
          </Link>
        )}
      </Group>
    </Section>
  );
}
