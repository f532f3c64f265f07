import { Stack } from '@mantine/core';
import { IconCircleCheck, IconCircleX } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { InspectionReport, ReportedResult } from '@/bridge/api.gen';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { formatDateTime } from '@/lib/time';
import type { SectionProps } from '@/records/feature';
import { Property } from '@/records/fields/Property';
import { Html } from '@/records/Html';
import { formatAnswer, formatLimits } from '@/records/inspections/answers';
import { numberOf, RecordLink } from '@/records/links';
import { fieldNamed } from '@/records/page/RecordPage';
import { readDraft } from '@/state/drafts';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { Table } from '@/ui/Table';
import { draftKeyOf, InspectionForm } from './InspectionForm';

/** Shows an inspection's results, and its form while it is open or somebody here has begun to fill it in. */
export function InspectionSection({ record, edits }: SectionProps) {
  const t = useText();
  const { id } = record;
  const mayEdit = useMay('inspection.edit');
  const { data } = useQuery({
    queryKey: [...keys.stock, 'inspection', id],
    queryFn: loaderOf('/inspections/{id}', { path: { id } }),
  });
  if (data === undefined) return null;
  const isOpen =
    fieldNamed(record, 'status')?.value !== 'cancelled' && data.reports.every(({ superseded }) => superseded === true);
  const hasDraft = (readDraft(draftKeyOf(id)) ?? null) !== null;
  return (
    <>
      {!isOpen &&
        !hasDraft &&
        record.fields
          .filter(({ name }) => record.incomplete?.includes(name) === true)
          .map((field) => (
            <Property
              key={field.name}
              recordId={id}
              kind={record.kind}
              field={field}
              siblings={record.fields}
              edits={edits}
            />
          ))}
      {data.reports.map((report, index) => (
        <Report key={index} report={report} />
      ))}
      {(isOpen || hasDraft) && mayEdit && (
        <Section title={t.maintenance.form}>
          <Stack gap="md" maw={520}>
            {data.instructionsHtml !== '' && <Html html={data.instructionsHtml} />}
            <InspectionForm record={record} edits={edits} items={data.form} />
          </Stack>
        </Section>
      )}
    </>
  );
}

function Report({ report }: { report: InspectionReport }) {
  const t = useText();
  const language = useLanguage();
  const name = report.by?.title ?? t.common.unknownPerson;
  const { item, answer, limits, result } = t.maintenance;
  return (
    <Section
      title={report.superseded === true ? t.maintenance.supersededResults : t.maintenance.results}
      hint={t.maintenance.reportBy({ name, time: formatDateTime(new Date(report.at), language) })}
    >
      <Table
        label={t.maintenance.results}
        variant="multiline"
        columns={[item, answer, limits, result].map((label) => ({ label }))}
        rows={report.results.map((one) => ({
          key: one.key,
          cells: [
            t.term(one.label),
            <Stack key="answer" gap={0} style={{ whiteSpace: 'pre-wrap' }}>
              <span>{formatAnswer(t, language, one, one.value)}</span>
              <span>{one.note}</span>
            </Stack>,
            formatLimits(t, language, one),
            <Verdict key="verdict" result={one} />,
          ],
        }))}
      />
    </Section>
  );
}

function Verdict({ result: { failed, incident, type, value } }: { result: ReportedResult }) {
  const t = useText();
  if (value === undefined || (type !== 'check' && type !== 'reading')) return null;
  if (!failed) return <ToneBadge tone="good" icon={IconCircleCheck} label={t.maintenance.pass} />;
  return (
    <Stack gap={0} align="start">
      <ToneBadge tone="bad" icon={IconCircleX} label={t.maintenance.fail} />
      {incident === undefined ? (
        <span className="muted">{t.maintenance.incidentPending}</span>
      ) : (
        <RecordLink record={incident}>{numberOf(incident)}</RecordLink>
      )}
    </Stack>
  );
}
