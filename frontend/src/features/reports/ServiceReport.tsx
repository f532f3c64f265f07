import { Button, Group, Stack, TextInput } from '@mantine/core';
import { useDisclosure, useInputState } from '@mantine/hooks';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { urlOf } from '@/bridge/http';
import { queries } from '@/bridge/queries';
import type { ReportQuery } from '@/bridge/reports';
import { languages } from '@/lib/i18n';
import { savePdf } from '@/records/pdf/savePdf';
import { useLanguage, useText } from '@/state/language';
import { Dialog } from '@/ui/Dialog';
import { Select } from '@/ui/inputs/Select';
import { OwnerComment, type ServiceReportScope, useOwnerComment } from './OwnerComment';
import { serviceReport } from './saved/reportRecord';
import { type Delivery, SaveReportDialog } from './saved/SaveReportDialog';
import { findScopeId, scopes } from './scopes';
import { PeriodSelector, ScopeSelector } from './Selectors';

const sectionChoices = ['service', 'customer', 'none'] as const;
const formats = ['pdf', 'xlsx', 'csv'] as const;

interface ReportToSave {
  question: ReportQuery;
  title: string;
  delivery: Delivery;
}

/** A button that opens the service report's dialog, which starts with the given period and filters. */
export function ServiceReportButton(initial: ServiceReportScope) {
  const t = useText();
  const [opened, { open, close }] = useDisclosure();
  const [toSave, setToSave] = useState<ReportToSave>();
  return (
    <>
      <Button variant="default" onClick={open}>
        {t.reports.exportServiceReport}
      </Button>
      <Dialog opened={opened} onClose={close} title={t.reports.serviceReport} size="xl">
        <ServiceReportForm
          initial={initial}
          onSchedule={(report) => {
            close();
            setToSave(report);
          }}
        />
      </Dialog>
      {toSave && (
        <SaveReportDialog
          opened
          {...toSave}
          onClose={() => {
            setToSave(undefined);
          }}
        />
      )}
    </>
  );
}

/** The options of the service report. Exporting saves the comment first, so that the file and the stored comment agree. */
function ServiceReportForm({
  initial,
  onSchedule,
}: {
  initial: ServiceReportScope;
  onSchedule: (report: ReportToSave) => void;
}) {
  const t = useText();
  const [{ period, from = '', to = '', where = [] }, setScope] = useState(initial);
  const [language, setLanguage] = useState<string>(useLanguage());
  const [chosenSections, setSections] = useState<(typeof sectionChoices)[number]>();
  const [format, setFormat] = useState<(typeof formats)[number]>('pdf');
  const [title, setTitle] = useInputState('');
  const scope = { period: from + to === '' ? period : 'all', from, to, where };
  const sections = chosenSections ?? (findScopeId(where, 'service') === undefined ? 'service' : 'none');
  const comment = useOwnerComment(scope);
  const client = useQueryClient();
  const download = useMutation({
    mutationFn: async () => {
      if (!(await comment.save())) return;
      const query = { ...scope, sections, language, format, title };
      // The names keep one customer's file from being mistaken for another's.
      const ids = scopes.flatMap((kind) => findScopeId(where, kind) ?? []);
      const names = ids.map((id) => client.getQueryData(queries.basicRecord(id).queryKey)?.title);
      const name = [title || t.reports.serviceReport, ...names, comment.stored?.period].filter(Boolean).join(' ');
      await savePdf(t, name, urlOf('/reports/{name}/file', { path: { name: serviceReport }, query }), format);
    },
  });
  const schedule = async () => {
    const question = { ...scope, figure: serviceReport, by: chosenSections };
    if (await comment.save())
      onSchedule({ question, title: title || t.reports.serviceReport, delivery: { format, language } });
  };
  return (
    <Stack gap="sm">
      <Group align="start" gap="sm" grow>
        <PeriodSelector
          value={scope}
          onChange={(next) => {
            setScope({ ...next, where });
          }}
        />
        <TextInput
          label={t.serviceReport.title}
          placeholder={t.reports.serviceReport}
          value={title}
          onChange={setTitle}
        />
      </Group>
      <Group align="start" gap="sm" grow>
        {scopes.map((kind) => (
          <ScopeSelector
            key={kind}
            kind={kind}
            value={where}
            onChange={(next) => {
              setScope({ ...scope, where: next });
            }}
          />
        ))}
      </Group>
      <Group align="start" gap="sm" grow>
        <Select
          label={t.serviceReport.sections}
          value={sections}
          disabled={format === 'csv'}
          data={sectionChoices.map((value) => ({ value, label: t.serviceReport.sectionChoices[value] }))}
          onChange={setSections}
          fit
        />
        <Select
          label={t.serviceReport.language}
          value={language}
          data={languages.map(({ tag, name }) => ({ value: tag, label: name }))}
          onChange={setLanguage}
          fit
        />
        <Select
          label={t.serviceReport.format}
          value={format}
          data={formats.map((value) => ({ value, label: t.serviceReport.formats[value] }))}
          onChange={setFormat}
          fit
        />
      </Group>
      <OwnerComment
        comment={comment}
        onOpen={(other) => {
          setScope({ from: other.from, to: other.to, where });
        }}
      />
      <Group justify="end" gap="sm">
        <Button variant="default" onClick={() => void schedule()}>
          {t.serviceReport.schedule}
        </Button>
        <Button
          loading={download.isPending}
          onClick={() => {
            download.mutate();
          }}
        >
          {t.serviceReport.export}
        </Button>
      </Group>
    </Stack>
  );
}
