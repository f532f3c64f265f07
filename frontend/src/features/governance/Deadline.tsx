import { exactTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/ui/feature';
import { Figures } from '@/ui/figures/Figures';
import { fieldNamed } from '@/ui/RecordPage';

const hourMs = 3_600_000;

export function Deadline({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const by = fieldNamed(record, 'report_by')?.value;
  if (typeof by !== 'string' || fieldNamed(record, 'status')?.value !== 'assessing') return null;
  const hours = Math.floor((Date.parse(by) - now.getTime()) / hourMs);
  return (
    <Figures
      figures={[
        {
          label: t.fields.report_by,
          value: exactTime(new Date(by), language),
          bad: hours < 24,
          hint: hours < 0 ? t.governance.hoursOver : t.governance.hoursLeft(hours),
        },
      ]}
    />
  );
}
