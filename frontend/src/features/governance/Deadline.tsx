import { exactTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Figures } from '@/entities/reports/MetricSummary';
import { fieldNamed } from '@/records/page/RecordPage';

const hourMs = 3_600_000;

export function Deadline({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const by = fieldNamed(record, 'report_by')?.value;
  const told = fieldNamed(record, 'authority_told_at')?.value;
  const status = fieldNamed(record, 'status')?.value;
  if (typeof by !== 'string' || status === 'not_reportable') return null;
  const reported = status === 'reported' && typeof told === 'string';
  const hours = Math.floor((Date.parse(by) - (reported ? Date.parse(told) : now.getTime())) / hourMs);
  const [inTime, late] = reported
    ? [t.governance.toldInTime, t.governance.toldLate]
    : [t.governance.hoursLeft(hours), t.governance.hoursOver];
  return (
    <Figures
      figures={[
        {
          label: t.fields.report_by,
          value: exactTime(new Date(by), language),
          bad: hours < (reported ? 0 : 24),
          hint: hours < 0 ? late : inTime,
        },
      ]}
    />
  );
}
