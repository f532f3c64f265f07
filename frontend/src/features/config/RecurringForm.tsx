import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { useKind } from '@/records/kinds';
import { WholeNumberInput } from '@/ui/inputs/NumberInputs';
import { Select } from '@/ui/inputs/Select';
import { PresetFields } from './PresetFields';
import { type UpdateValue, getMapping, type Mapping, getString, withValue } from './formValue';
import { RecurrenceDays, periods } from './RecurrenceDays';
import { CommitInput } from './CommitInput';
import { NameInput, PresetTags } from './EntryInputs';
import classes from './sla.module.css';
import { useCalendarOptions } from './useCalendarOptions';
import { NextOccurrences } from './NextOccurrences';

const closedDayRules = ['next open day', 'open day before', 'left out'] as const;

interface RecurringFormProps {
  value: Mapping;
  /** The next occurrences; `zone` is their time zone. */
  next: readonly { from: string; to: string }[];
  zone: string | undefined;
  change: UpdateValue;
}

/**
 * Edits a recurring record: its name, kind, schedule, handling of closed days, field values and tags. It also previews the next
 * occurrences.
 */
export function RecurringForm({ value, next, zone, change }: RecurringFormProps) {
  const t = useText();
  const kinds = useQuery(queries.kinds()).data ?? [];
  const kind = getString(value, 'kind') === '' ? 'request' : getString(value, 'kind');
  const { detail } = useKind(kind);
  const set = (name: string, next: unknown) => {
    change((current) => withValue(current, name, next));
  };
  const every = periods.find((option) => option === value['every']);
  const calendars = useCalendarOptions();
  return (
    <>
      <div className={classes.pair}>
        <NameInput value={value} set={set} />
        <Select
          size="xs"
          label={t.sla.kind}
          value={kind}
          data={kinds
            .filter((option) => option.traits.includes('staged'))
            .map((option) => ({ value: option.name, label: t.term(option.label) }))}
          onChange={(next) => {
            set('kind', next === 'request' ? '' : next);
          }}
        />
        <Select
          size="xs"
          label={t.recurring.every}
          placeholder={t.automation.choose}
          value={every ?? null}
          data={periods.map((option) => ({ value: option, label: t.recurring.periods[option] }))}
          onChange={(next) => {
            change((current) => withValue(withValue(current, 'every', next), 'days', []));
          }}
        />
        <WholeNumberInput
          size="xs"
          label={t.recurring.interval}
          upTo={99}
          value={typeof value['interval'] === 'number' ? value['interval'] : 1}
          onChange={(next) => {
            if (next !== null) set('interval', next === 1 ? '' : next);
          }}
        />
        <RecurrenceDays value={value} set={set} />
        <CommitInput
          label={t.recurring.at}
          visible
          placeholder="08:00"
          value={getString(value, 'at')}
          error={t.recurring.atBad}
          commit={(text) => {
            const [, hour = '', minute = '00'] = /^(\d{1,2})(?:[:.](\d\d))?$/.exec(text) ?? [];
            if (hour === '' || Number(hour) > 23 || Number(minute) > 59) return false;
            set('at', `${hour.padStart(2, '0')}:${minute}`);
            return true;
          }}
        />
        <Select
          size="xs"
          label={t.sla.calendar}
          placeholder={t.automation.choose}
          value={getString(value, 'calendar') === '' ? null : getString(value, 'calendar')}
          data={calendars}
          onChange={(next) => {
            set('calendar', next);
          }}
        />
        <Select
          size="xs"
          label={t.recurring.closed}
          value={getString(value, 'closed') === '' ? closedDayRules[0] : getString(value, 'closed')}
          data={closedDayRules.map((option) => ({ value: option, label: t.recurring.shifts[option] }))}
          onChange={(next) => {
            set('closed', next === closedDayRules[0] ? '' : next);
          }}
        />
      </div>
      {detail !== undefined && (
        <section className={classes.section} aria-label={t.recurring.fieldValues}>
          <h3 className={classes.title}>{t.recurring.fieldValues}</h3>
          <PresetFields
            detail={detail}
            fields={getMapping(value, 'fields')}
            change={(fields) => {
              change((current) => withValue(current, 'fields', fields(getMapping(current, 'fields'))));
            }}
          />
          <PresetTags value={value} set={set} />
        </section>
      )}
      <NextOccurrences title={t.recurring.next} spans={next} {...(zone === undefined ? {} : { zone })} />
    </>
  );
}
