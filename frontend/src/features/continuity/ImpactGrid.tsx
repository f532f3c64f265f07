import { amountText } from '@/lib/money';
import { mutationsFor } from '@/state/mutations';
import { useLanguage, useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import type { SectionProps } from '@/records/feature';
import { Property } from '@/records/fields/Property';
import { FigureTable } from '@/entities/reports/MetricTable';
import { Section } from '@/ui/page';
import { fieldNamed } from '@/records/page/RecordPage';
import { type Grade, gradeAt, grades, type Onsets, regraded } from './impactGrades';
import classes from './impactGrid.module.css';

const harms = ['money', 'safety', 'law', 'reputation'] as const;
const onsetNames = ['serious', 'unbearable'] as const;
export const harmFields = harms.flatMap((harm) => onsetNames.map((onset) => `${harm}_${onset}`));

/** How grave each harm is after how long. */
export function HarmGrid({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const horizons = choicesOf(useMeta(), record.kind, 'money_serious').map(({ key, label }) => ({
    minutes: Number(key),
    label: t.common.word(label),
  }));
  const hourly = fieldNamed(record, 'hourly_loss');
  const onset = (name: string) => Number(fieldNamed(record, name)?.value ?? 0) || Infinity;
  const onsetsOf = (harm: string): Onsets => ({
    serious: onset(`${harm}_serious`),
    unbearable: onset(`${harm}_unbearable`),
  });
  const grade = (harm: string, minutes: number, as: Grade) => {
    const next = regraded(
      onsetsOf(harm),
      horizons.map((one) => one.minutes),
      minutes,
      as,
    );
    const changes = onsetNames.flatMap((name) => {
      const field = fieldNamed(record, `${harm}_${name}`);
      return field === undefined ? [] : mutationsFor(field, field, next[name] === Infinity ? null : String(next[name]));
    });
    void edits.save('edit', changes);
  };
  const cell = (harm: (typeof harms)[number], minutes: number, label: string) => {
    const now = gradeAt(onsetsOf(harm), minutes);
    return (
      <select
        key={harm}
        className={classes.grade}
        data-grade={now}
        aria-label={`${t.continuity.harms[harm]}, ${label}`}
        disabled={hourly?.readOnly === true}
        value={now}
        onChange={(event) => {
          grade(harm, minutes, grades[event.currentTarget.selectedIndex] ?? now);
        }}
      >
        {grades.map((one) => (
          <option key={one} value={one}>
            {t.continuity.grades[one]}
          </option>
        ))}
      </select>
    );
  };
  const loss = (minutes: number) =>
    typeof hourly?.value === 'number' ? amountText(Math.round((hourly.value * minutes) / 60), language) : '–';
  return (
    <Section title={t.continuity.harm} hint={t.continuity.harmHint}>
      <FigureTable
        label={t.continuity.harm}
        columns={[
          { label: t.continuity.after },
          ...harms.map((harm) => ({ label: t.continuity.harms[harm] })),
          { label: t.continuity.loss, figure: true },
        ]}
        rows={horizons.map(({ minutes, label }) => ({
          key: label,
          cells: [label, ...harms.map((harm) => cell(harm, minutes, label)), loss(minutes)],
        }))}
      />
      {record.fields
        .filter(({ name, conflicts }) => harmFields.includes(name) && conflicts.length > 0)
        .map((field) => (
          <Property key={field.name} recordId={record.id} kind={record.kind} field={field} edits={edits} />
        ))}
    </Section>
  );
}
