import { Button, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { reportQueries } from '@/bridge/reports';
import { fieldLabel, labelFromKey } from '@/lib/i18n';
import { formatIsoDay } from '@/lib/time';
import { formatPercentages } from '@/lib/numbers';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Section } from '@/ui/page';
import { Table } from '@/ui/Table';

/**
 * Shows a record's prices or cost shares over time, leaving out those of which no version has an effective date. A
 * button turns the latest version into a correction of the previous one, by saving the previous version's date.
 */
export function BillingHistory({ record, edits }: SectionProps) {
  const t = useText();
  const messages = t.reports.billing;
  const language = useLanguage();
  const inputs = useQuery(reportQueries.billingHistory(record.id, language)).data?.inputs ?? [];
  const dated = inputs.filter(({ versions }) => versions.some(({ from }) => from !== ''));
  if (dated.length === 0) return null;
  return (
    <Section title={messages.title}>
      {dated.map(({ field, versions }) => {
        const date = record.fields.find(({ name }) => name === field);
        const label = fieldLabel(t, date?.label ?? labelFromKey(t, field));
        const previous = versions.at(-2);
        const correct = () =>
          edits.save('edit', [{ op: 'set', field, value: previous?.value ?? null, seen: date?.seen ?? [] }]);
        return (
          <Stack key={field} gap="xs">
            <Table
              scrollable
              label={label}
              columns={[{ label }, { label: t.reports.value }]}
              rows={versions.map(({ from, text }) => ({
                key: from,
                cells: [
                  from === '' ? messages.beginning : formatIsoDay(from, language),
                  formatPercentages(text, language),
                ],
              }))}
            />
            <p className="muted">{messages.hint({ field: label })}</p>
            {previous !== undefined && date?.readOnly !== true && (
              <Button size="compact-sm" variant="default" w="fit-content" onClick={() => void correct()}>
                {messages.correct}
              </Button>
            )}
          </Stack>
        );
      })}
    </Section>
  );
}
