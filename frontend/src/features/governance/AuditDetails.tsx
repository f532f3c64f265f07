import { Button, Checkbox } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useMutation, useQuery } from '@tanstack/react-query';
import { governanceFiles, governanceQueries } from '@/bridge/governance';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import type { SectionProps } from '@/records/feature';
import { Section } from '@/ui/page';
import { savePdf } from '@/records/pdf/savePdf';
import { AddRecordButton } from '@/records/form/AddRecordButton';
import { RecordLines } from './RecordLines';
import classes from './governance.module.css';

/** Shows an audit's findings and samples, with buttons to add a finding and, for those who may, to export the audit pack as HTML. */
export function AuditDetails({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const mayExport = useMay('audit_pack.export');
  const audit = useQuery(governanceQueries.audit(record.id)).data;
  const [withRestricted, setWithRestricted] = useInputState(false);
  const saving = useMutation({
    mutationFn: () =>
      savePdf(
        t,
        t.governance.packFile({ title: record.title }),
        governanceFiles.pack(record.id, language, withRestricted),
        'html',
      ),
  });
  if (audit === undefined) return null;
  return (
    <>
      {mayExport && (
        <Section
          title={t.governance.pack}
          action={
            <Button
              size="compact-sm"
              variant="default"
              loading={saving.isPending}
              onClick={() => {
                saving.mutate();
              }}
            >
              {t.governance.savePack}
            </Button>
          }
        >
          <p className="muted">
            {t.governance.packHint} <code>{verifyCommand}</code>
          </p>
          <Checkbox label={t.governance.packRestricted} checked={withRestricted} onChange={setWithRestricted} />
        </Section>
      )}
      <Section
        title={t.governance.findings}
        action={
          <AddRecordButton
            kind="finding"
            to={record.id}
            initial={{ of_audit: record.id }}
            fields={['title', 'finding_grade', 'of_control', 'owner', 'due_on', 'description']}
          />
        }
      >
        {audit.findings.length === 0 && <p className="muted">{t.governance.noFindings}</p>}
        <RecordLines records={audit.findings} />
      </Section>
      <Section title={t.governance.samples}>
        {audit.samples.length === 0 && <p className="muted">{t.governance.noSamples}</p>}
        {audit.samples.map(({ list, label, mistake, population, records }) => (
          <div key={list}>
            <p className={classes.told}>
              {label ?? <code>{list}</code>}:{' '}
              {mistake ?? t.governance.drawn({ count: records.length, total: population })}
            </p>
            <RecordLines records={records} />
          </div>
        ))}
      </Section>
    </>
  );
}

const verifyCommand = 'holdfast audit verify FILE';
