import { TagsInput } from '@mantine/core';
import { useText } from '@/state/language';
import { MultiSelect } from '@/ui/inputs/Select';
import { type Mapping, getStrings } from './formValue';

export const periods = ['day', 'week', 'month', 'year'] as const;

/** Edits the days of the week, month or year on which something recurs. */
export function RecurrenceDays({ value, set }: { value: Mapping; set: (name: string, next: unknown) => void }) {
  const t = useText();
  const every = periods.find((period) => period === value['every']);
  return (
    <>
      {every === 'week' && (
        <MultiSelect
          size="xs"
          label={t.recurring.days}
          value={getStrings(value, 'days')}
          data={Object.entries(t.sla.days).map(([key, label]) => ({ value: key, label }))}
          onChange={(next) => {
            set('days', next);
          }}
        />
      )}
      {(every === 'month' || every === 'year') && (
        <TagsInput
          size="xs"
          label={t.recurring.days}
          description={t.recurring.dayHints[every]}
          value={getStrings(value, 'days')}
          onChange={(next) => {
            set(
              'days',
              next.map((day) => day.trim().toLowerCase()),
            );
          }}
        />
      )}
    </>
  );
}
