import { Alert, Button, Group, Stack, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { RecordView } from '@/bridge/api.gen';
import { reportQueries, type ReportQuery } from '@/bridge/reports';
import { useLanguage, useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import { asList, rawText } from '@/state/mutations';
import { Dialog } from '@/ui/Dialog';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';
import { PeriodSelector, ScopeSelector } from '../Selectors';
import { DeliveryWarning } from './DeliveryWarning';
import { fieldsOf, serviceReport, valueOf } from './reportRecord';
import { RecipientsInput } from './RecipientsInput';
import { useSaveReport } from './useSaveReport';
import { useTranslatedName } from './useTranslatedName';

export interface Delivery {
  format?: string;
  language?: string;
}

interface SaveReportProps {
  question: ReportQuery;
  /** the suggested name */
  title: string;
  /** the saved report to update */
  record?: RecordView | undefined;
  /** opens the dialog with a schedule that suits the period, and with these options */
  delivery?: Delivery;
  onClose: () => void;
}

/** Saves a report under a name, and schedules it as an email. */
export function SaveReportDialog({ opened, ...props }: SaveReportProps & { opened: boolean }) {
  const t = useText();
  return (
    <Dialog opened={opened} onClose={props.onClose} title={t.savedReports.dialogTitle} size={520}>
      <SaveReportForm {...props} />
    </Dialog>
  );
}

/** For each schedule, the periods that have only just begun whenever it generates a report. */
const emptyPeriods: Record<string, string[]> = {
  daily: ['today'],
  last_week: ['today', 'week'],
  last_month: ['today', 'month'],
  quarterly: ['today', 'month', 'quarter'],
};

/** A saved report may hold these schedules under a second key. */
const offeredSchedules: Record<string, string> = { weekly: 'last_week', monthly: 'last_month' };

/** The schedule that is suggested for a period. Any other period is sent monthly. */
const suggestedSchedules: Record<string, string> = {
  last_week: 'last_week',
  '7d': 'last_week',
  last_quarter: 'quarterly',
};

function SaveReportForm({ question, title, record: current, delivery, onClose }: SaveReportProps) {
  const t = useText();
  const language = useLanguage();
  const meta = useMeta();
  const messages = t.savedReports;
  // Changes are relative to the record as the dialog first showed it, so that a concurrent edit is not overwritten silently.
  const [record] = useState(current);
  const stored = (name: string) => rawText(valueOf(record, name));
  const storedSchedule = offeredSchedules[stored('report_schedule')] ?? stored('report_schedule');
  const [query, setQuery] = useState(question);
  const [watchers, setWatchers] = useState(asList(valueOf(record, 'watchers')));
  const [settings, setSettings] = useState({
    report_schedule: delivery ? (suggestedSchedules[question.period ?? ''] ?? 'last_month') : storedSchedule,
    report_format: stored('report_format') || (delivery?.format ?? 'pdf'),
    language: stored('language') || (delivery?.language ?? language),
  });
  const schedule = settings.report_schedule;
  const [typedName, setTypedName] = useInputState<string | null>(null);
  const suggested = useTranslatedName(question, title, schedule === '' ? language : settings.language);
  const reportName = typedName ?? suggested ?? '';
  const isUnnamed = reportName.trim() === '';
  const save = useSaveReport(onClose);
  const form = useForm((asNew) => {
    const key = schedule === storedSchedule ? stored('report_schedule') : schedule;
    const values = {
      ...fieldsOf(query),
      ...settings,
      title: reportName.trim(),
      report_schedule: key || null,
      watchers,
    };
    return save(values, asNew ? undefined : record);
  });
  const bind = (name: keyof typeof settings) => ({
    value: settings[name],
    onChange: (value: string) => {
      setSettings({ ...settings, [name]: value });
    },
  });
  const options = (field: string) =>
    choicesOf(meta, 'report', field).map(({ key, label }) => ({ value: key, label: t.term(label) }));
  const metric = useQuery(reportQueries.all(language)).data?.figures.find(({ name }) => name === query.figure);
  const isPeriodic = metric?.periodic !== false;
  // The backlog is a level and not a sum over the period, so it is complete at any time.
  const startsEmpty =
    isPeriodic && query.figure !== 'backlog' && emptyPeriods[schedule]?.includes(query.period ?? '') === true;
  return (
    <Form form={form} disabled={isUnnamed}>
      <Stack gap="sm">
        <TextInput label={t.common.name} required value={reportName} onChange={setTypedName} />
        {query.figure === serviceReport && (
          <Group gap="xs" grow>
            {(['service', 'customer'] as const).map((kind) => (
              <ScopeSelector
                key={kind}
                kind={kind}
                value={query.where ?? []}
                onChange={(where) => {
                  setQuery({ ...query, where });
                }}
              />
            ))}
            <Select
              label={t.serviceReport.sections}
              data={[
                { value: '', label: t.charts.types.auto },
                ...Object.entries(t.serviceReport.sectionChoices).map(([value, label]) => ({ value, label })),
              ]}
              value={query.by ?? ''}
              onChange={(value) => {
                setQuery({ ...query, by: value });
              }}
              fit
            />
          </Group>
        )}
        {isPeriodic && (
          <PeriodSelector
            value={query}
            onChange={(period) => {
              const hasStart = period.period !== 'all' || period.from !== '';
              setQuery({ ...query, ...period, compare: hasStart && question.compare });
            }}
          />
        )}
        <Select
          label={messages.schedule}
          data={[
            { value: '', label: messages.notScheduled },
            ...Object.keys(emptyPeriods).flatMap((key) =>
              options('report_schedule').filter(({ value }) => value === key),
            ),
          ]}
          {...bind('report_schedule')}
        />
        {schedule !== '' && (
          <>
            <RecipientsInput value={watchers} onChange={setWatchers} />
            <Group gap="xs" grow>
              <Select label={messages.format} data={options('report_format')} {...bind('report_format')} fit />
              <Select label={messages.language} data={options('language')} {...bind('language')} fit />
            </Group>
            {(startsEmpty || (query.to ?? '') !== '') && (
              <Alert color="yellow" p="xs">
                {startsEmpty ? messages.emptyPeriod : messages.fixedPeriod}
              </Alert>
            )}
            <DeliveryWarning recipients={watchers} />
          </>
        )}
        <Group gap="xs" justify="end">
          <Button variant="subtle" color="gray" onClick={onClose}>
            {t.common.cancel}
          </Button>
          {record !== undefined && <SubmitButton another>{messages.saveAsNew}</SubmitButton>}
          <SubmitButton>{record === undefined ? messages.save : messages.update}</SubmitButton>
        </Group>
      </Stack>
    </Form>
  );
}
