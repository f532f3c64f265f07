import { Button, Kbd } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ReportQuery } from '@/bridge/reports';
import { reportQueries, reportFileUrl } from '@/bridge/reports';
import { queries } from '@/bridge/queries';
import { dayOf, isDay, plusDays } from '@/lib/days';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { FieldInput } from '@/records/fields/FieldInput';
import { savePdf } from '@/records/pdf/savePdf';
import { Select } from '@/ui/inputs/Select';
import { DayRangeInput } from './DayRangeInput';
import classes from './reports.module.css';
import { withSupportedOptions } from './options';
import { findScopeId, type scopes } from './scopes';

interface SelectorProps<T> {
  value: T;
  onChange: (value: T) => void;
}

/** Selects a predefined period or a custom date range, initially this year so far. It shows the last day, while `to` is the day after. */
export function PeriodSelector({
  value: { period = '', from = '', to = '' },
  onChange,
}: SelectorProps<Pick<ReportQuery, 'period' | 'from' | 'to'>>) {
  const t = useText();
  const language = useLanguage();
  const periods = useQuery(reportQueries.all(language)).data?.periods ?? [];
  const today = dayOf(useNow());
  const isCustomRange = from + to !== '';
  return (
    <>
      <Select
        label={t.reports.period}
        value={isCustomRange ? '' : period}
        data={[
          ...periods.map(({ key, label }) => ({ value: key, label })),
          { value: '', label: t.reports.customPeriod },
        ]}
        onChange={(value) => {
          onChange({
            period: value || 'all',
            from: value === '' ? `${today.slice(0, 4)}-01-01` : '',
            to: value === '' ? plusDays(today, 1) : '',
          });
        }}
        fit
      />
      {isCustomRange && (
        <DayRangeInput
          first={isDay(from) ? from : ''}
          last={isDay(to) ? plusDays(to, -1) : ''}
          defaultLast={today}
          onChange={(first, last) => {
            onChange({ period: 'all', from: first, to: last === '' ? '' : plusDays(last, 1) });
          }}
        />
      )}
    </>
  );
}

/** Picks the service, team or customer to restrict reports to, replacing that kind's entry among the filters. */
export function ScopeSelector({
  kind,
  value: where,
  onChange,
}: SelectorProps<string[]> & { kind: (typeof scopes)[number] }) {
  const t = useText();
  const id = findScopeId(where, kind);
  const title = useQuery({ ...queries.basicRecord(id ?? ''), enabled: id !== undefined }).data?.title;
  return (
    <div className={classes.filter}>
      <FieldInput
        key={title}
        spec={{
          name: kind,
          label: t.fields[kind],
          type: 'ref',
          rule: 'register',
          choices: [],
          target: kind,
          required: false,
        }}
        value={id ?? null}
        display={title}
        onChange={(next) => {
          onChange([
            ...where.filter((filter) => !filter.startsWith(`${kind}=`)),
            ...(typeof next === 'string' && next !== '' ? [`${kind}=${next}`] : []),
          ]);
        }}
      />
    </div>
  );
}

/** A button (shortcut t) that switches between charts and tables. */
export function TableSwitch({ value, onChange }: SelectorProps<boolean>) {
  const t = useText();
  const run = () => {
    onChange(!value);
  };
  useShortcuts([{ keys: 't', label: t.reports.table, group: 'list', run }]);
  return (
    <Button
      variant={value ? 'light' : 'default'}
      aria-pressed={value}
      onClick={run}
      rightSection={<Kbd aria-hidden>t</Kbd>}
    >
      {t.reports.table}
    </Button>
  );
}

/** Buttons that save a report as PDF, XLSX or CSV. */
export function ReportExportButtons({ question, title }: { question: ReportQuery; title: string }) {
  const t = useText();
  const language = useLanguage();
  const metric = useQuery(reportQueries.all(language)).data?.figures.find(({ name }) => name === question.figure);
  const reportQuery = withSupportedOptions(question, metric);
  return (
    <Button.Group aria-label={title}>
      {(['pdf', 'xlsx', 'csv'] as const).map((format) => (
        <Button
          key={format}
          variant="default"
          onClick={() => void savePdf(t, title, reportFileUrl(reportQuery, { language, format, title }), format)}
        >
          {format.toUpperCase()}
        </Button>
      ))}
    </Button.Group>
  );
}
