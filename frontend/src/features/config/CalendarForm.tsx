import { Button } from '@mantine/core';
import { IconPlus, IconX } from '@tabler/icons-react';
import { useState } from 'react';
import { useText } from '@/state/language';
import {
  type UpdateValue,
  getMapping,
  getMappings,
  type Mapping,
  parseHours,
  formatHours,
  replaceAt,
  getString,
  withValue,
} from './formValue';
import { HolidayFile } from './HolidayFile';
import { CommitInput } from './CommitInput';
import { NameInput } from './EntryInputs';
import { NextOccurrences } from './NextOccurrences';
import classes from './sla.module.css';
import { zoneNames } from '@/lib/zone';
import { IconButton } from '@/ui/buttons';
import { Select } from '@/ui/inputs/Select';

const days = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'] as const;
const monthDayPattern = /^(0\d|1[0-2])-([0-2]\d|3[01])$/;

interface CalendarFormProps {
  value: Mapping;
  nextOpenings: readonly { from: string; to: string }[];
  change: UpdateValue;
}

/** Edits a business calendar (weekly hours, exception dates and yearly closures) and previews the next opening times. */
export function CalendarForm({ value, nextOpenings, change }: CalendarFormProps) {
  const t = useText();
  const set = (name: string, next: unknown) => {
    change((current) => withValue(current, name, next));
  };
  const week = getMapping(value, 'week');
  const zone = getString(value, 'zone');
  return (
    <>
      <div className={classes.pair}>
        <NameInput value={value} set={set} />
        <Select
          size="xs"
          label={t.sla.zone}
          value={zone}
          data={zoneNames(zone)}
          onChange={(next) => {
            set('zone', next);
          }}
        />
      </div>
      <section className={classes.section} aria-label={t.sla.week}>
        <h3 className={classes.title}>{t.sla.week}</h3>
        <p className={classes.hint}>{t.sla.weekHint}</p>
        {days.map((day) => (
          <div key={day} className={classes.day}>
            <span>{t.sla.days[day]}</span>
            <CommitInput
              label={t.sla.days[day]}
              value={formatHours(week, day)}
              placeholder={t.sla.closed}
              error={t.sla.hoursInvalid}
              commit={(text) => {
                const hours = parseHours(text);
                if (hours === null) return false;
                change((current) => ({ ...current, week: withValue(getMapping(current, 'week'), day, hours) }));
                return true;
              }}
            />
          </div>
        ))}
      </section>
      <ExceptionDates value={value} change={change} />
      <YearlyClosures value={value} change={change} />
      <NextOccurrences title={t.sla.opens} spans={nextOpenings} zone={zone} />
    </>
  );
}

/** Edits the dates that are closed or have special hours, and offers to import holidays. */
function ExceptionDates({ value, change }: Pick<CalendarFormProps, 'value' | 'change'>) {
  const t = useText();
  const list = getMappings(value, 'exceptions');
  const edit = (at: number, name: string, next: unknown) => {
    change((current) => {
      const all = getMappings(current, 'exceptions');
      return { ...current, exceptions: replaceAt(all, at, withValue(all[at] ?? {}, name, next)) };
    });
  };
  return (
    <section className={classes.section} aria-label={t.sla.special}>
      <h3 className={classes.title}>{t.sla.special}</h3>
      {list.map((exception, i) => {
        const itemName = `${getString(exception, 'date')} ${getString(exception, 'name')}`.trim();
        return (
          <div key={`${getString(exception, 'date')}-${String(i)}`} className={classes.special}>
            <CommitInput
              label={`${t.sla.date}: ${itemName}`}
              type="date"
              value={getString(exception, 'date')}
              commit={(text) => (text === '' ? false : void edit(i, 'date', text))}
            />
            <CommitInput
              label={`${t.sla.day}: ${itemName}`}
              value={getString(exception, 'name')}
              commit={(text) => (text === '' ? false : void edit(i, 'name', text))}
            />
            <CommitInput
              label={`${t.sla.hours}: ${itemName}`}
              value={formatHours(exception, 'windows')}
              placeholder={t.sla.closed}
              error={t.sla.hoursInvalid}
              commit={(text) => {
                const hours = parseHours(text);
                if (hours === null) return false;
                edit(i, 'windows', hours);
                return true;
              }}
            />
            <RemoveItemButton itemName={itemName} name="exceptions" at={i} change={change} />
          </div>
        );
      })}
      <div className={classes.actions}>
        <NewExceptionRow
          add={(date, name) => {
            change((current) => ({
              ...current,
              exceptions: [...getMappings(current, 'exceptions'), { date, name }].sort(byDate),
            }));
          }}
        />
        <HolidayFile change={change} />
      </div>
    </section>
  );
}

const byDate = (a: Mapping, b: Mapping) => getString(a, 'date').localeCompare(getString(b, 'date'));

/** A button that removes the item at index `at` from the file's list under `name`. */
function RemoveItemButton({
  itemName,
  name,
  at,
  change,
}: {
  itemName: string;
  name: string;
  at: number;
  change: UpdateValue;
}) {
  const t = useText();
  return (
    <IconButton
      size={24}
      aria-label={t.sla.remove({ name: itemName })}
      onClick={() => {
        change((current) =>
          withValue(
            current,
            name,
            getMappings(current, name).filter((_item, i) => i !== at),
          ),
        );
      }}
    >
      <IconX size={14} stroke={1.5} aria-hidden />
    </IconButton>
  );
}

/** Asks for the date and name of a new exception. Its button requires both, passes them to `add` and clears the inputs. */
function NewExceptionRow({ add }: { add: (date: string, name: string) => void }) {
  const t = useText();
  const [date, setDate] = useState('');
  const [name, setName] = useState('');
  const [resetKey, setResetKey] = useState(0);
  return (
    <div className={classes.fresh} key={resetKey}>
      <CommitInput label={t.sla.date} type="date" value={date} commit={(text) => void setDate(text)} />
      <CommitInput label={t.sla.day} placeholder={t.sla.day} value={name} commit={(text) => void setName(text)} />
      <Button
        size="compact-xs"
        variant="default"
        leftSection={<IconPlus size={12} stroke={1.5} aria-hidden />}
        disabled={date === '' || name === ''}
        onClick={() => {
          add(date, name);
          setDate('');
          setName('');
          setResetKey(resetKey + 1);
        }}
      >
        {t.sla.add}
      </Button>
    </div>
  );
}

/** Edits the closures that recur every year, as named MM-DD ranges. */
function YearlyClosures({ value, change }: Pick<CalendarFormProps, 'value' | 'change'>) {
  const t = useText();
  const list = getMappings(value, 'closures');
  return (
    <section className={classes.section} aria-label={t.sla.yearly}>
      <h3 className={classes.title}>{t.sla.yearly}</h3>
      {list.map((closure, i) => {
        const itemName = getString(closure, 'name');
        const entry = (name: string, label: string, isValid: (text: string) => boolean, errorText: string) => (
          <CommitInput
            label={`${label}: ${itemName}`}
            value={getString(closure, name)}
            error={errorText}
            commit={(text) => {
              if (!isValid(text)) return false;
              change((current) => {
                const all = getMappings(current, 'closures');
                return { ...current, closures: replaceAt(all, i, withValue(all[i] ?? {}, name, text)) };
              });
              return true;
            }}
          />
        );
        return (
          <div key={`${itemName}-${String(i)}`} className={classes.closure}>
            {entry('from', t.sla.from, (text) => monthDayPattern.test(text), t.sla.monthDay)}
            {entry('to', t.sla.to, (text) => monthDayPattern.test(text), t.sla.monthDay)}
            {entry('name', t.sla.day, (text) => text !== '', t.sla.day)}
            <RemoveItemButton itemName={itemName} name="closures" at={i} change={change} />
          </div>
        );
      })}
      <div className={classes.actions}>
        <Button
          size="compact-xs"
          variant="default"
          leftSection={<IconPlus size={12} stroke={1.5} aria-hidden />}
          onClick={() => {
            change((current) => ({
              ...current,
              closures: [...getMappings(current, 'closures'), { from: '12-31', to: '12-31', name: t.sla.closed }],
            }));
          }}
        >
          {t.sla.add}
        </Button>
      </div>
    </section>
  );
}
