import { ActionIcon, Button, Select } from '@mantine/core';
import { IconPlus, IconX } from '@tabler/icons-react';
import { useState } from 'react';
import { useText } from '@/state/language';
import {
  type ChangeValue,
  groupOf,
  groupsOf,
  type Group,
  hoursOf,
  hoursText,
  replaced,
  textOf,
  withValue,
} from './formValue';
import { HolidayFile } from './HolidayFile';
import { Entry } from './CommitInput';
import { Opens } from './NextOccurrences';
import classes from './sla.module.css';
import { zoneNames } from '@/lib/zone';

const days = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'] as const;
const monthDayPattern = /^(0\d|1[0-2])-([0-2]\d|3[01])$/;

interface CalendarFormProps {
  value: Group;
  opens: readonly { from: string; to: string }[];
  change: ChangeValue;
}

/** Edits a business calendar (weekly hours, exception dates and yearly closures) and previews the next opening times. */
export function CalendarForm({ value, opens, change }: CalendarFormProps) {
  const t = useText();
  const set = (name: string, next: unknown) => {
    change((current) => withValue(current, name, next));
  };
  const week = groupOf(value, 'week');
  const zone = textOf(value, 'zone');
  return (
    <>
      <div className={classes.pair}>
        <Entry
          label={t.levels.name}
          visible
          value={textOf(value, 'label')}
          commit={(text) => (text === '' ? false : void set('label', text))}
        />
        <Select
          size="xs"
          label={t.levels.zone}
          searchable
          allowDeselect={false}
          value={zone}
          data={zoneNames(zone)}
          onChange={(next) => {
            if (next !== null) set('zone', next);
          }}
        />
      </div>
      <section className={classes.section} aria-label={t.levels.week}>
        <h3 className={classes.title}>{t.levels.week}</h3>
        <p className={classes.hint}>{t.levels.weekHint}</p>
        {days.map((day) => (
          <div key={day} className={classes.day}>
            <span>{t.levels.days[day]}</span>
            <Entry
              label={t.levels.days[day]}
              value={hoursText(week, day)}
              placeholder={t.levels.closed}
              wrong={t.levels.hoursBad}
              commit={(text) => {
                const hours = hoursOf(text);
                if (hours === null) return false;
                change((current) => ({ ...current, week: withValue(groupOf(current, 'week'), day, hours) }));
                return true;
              }}
            />
          </div>
        ))}
      </section>
      <ExceptionDates value={value} change={change} />
      <YearlyClosures value={value} change={change} />
      <Opens title={t.levels.opens} spans={opens} zone={zone} />
    </>
  );
}

function ExceptionDates({ value, change }: Pick<CalendarFormProps, 'value' | 'change'>) {
  const t = useText();
  const list = groupsOf(value, 'exceptions');
  const edit = (at: number, name: string, next: unknown) => {
    change((current) => {
      const all = groupsOf(current, 'exceptions');
      return { ...current, exceptions: replaced(all, at, withValue(all[at] ?? {}, name, next)) };
    });
  };
  return (
    <section className={classes.section} aria-label={t.levels.special}>
      <h3 className={classes.title}>{t.levels.special}</h3>
      {list.map((exception, i) => {
        const itemName = `${textOf(exception, 'date')} ${textOf(exception, 'name')}`.trim();
        return (
          <div key={`${textOf(exception, 'date')}-${String(i)}`} className={classes.special}>
            <Entry
              label={`${t.levels.date}: ${itemName}`}
              type="date"
              value={textOf(exception, 'date')}
              commit={(text) => (text === '' ? false : void edit(i, 'date', text))}
            />
            <Entry
              label={`${t.levels.day}: ${itemName}`}
              value={textOf(exception, 'name')}
              commit={(text) => (text === '' ? false : void edit(i, 'name', text))}
            />
            <Entry
              label={`${t.levels.hours}: ${itemName}`}
              value={hoursText(exception, 'windows')}
              placeholder={t.levels.closed}
              wrong={t.levels.hoursBad}
              commit={(text) => {
                const hours = hoursOf(text);
                if (hours === null) return false;
                edit(i, 'windows', hours);
                return true;
              }}
            />
            <RemoveItemButton what={itemName} name="exceptions" at={i} change={change} />
          </div>
        );
      })}
      <div className={classes.actions}>
        <NewExceptionRow
          add={(date, name) => {
            change((current) => ({
              ...current,
              exceptions: [...groupsOf(current, 'exceptions'), { date, name }].sort(byDate),
            }));
          }}
        />
        <HolidayFile change={change} />
      </div>
    </section>
  );
}

const byDate = (a: Group, b: Group) => textOf(a, 'date').localeCompare(textOf(b, 'date'));

function RemoveItemButton({ what, name, at, change }: { what: string; name: string; at: number; change: ChangeValue }) {
  const t = useText();
  return (
    <ActionIcon
      variant="subtle"
      color="gray"
      size={24}
      aria-label={t.levels.remove(what)}
      onClick={() => {
        change((current) =>
          withValue(
            current,
            name,
            groupsOf(current, name).filter((_one, i) => i !== at),
          ),
        );
      }}
    >
      <IconX size={14} stroke={1.5} aria-hidden />
    </ActionIcon>
  );
}

/** Adds an exception date to the file once both its date and its name are entered. */
function NewExceptionRow({ add }: { add: (date: string, name: string) => void }) {
  const t = useText();
  const [date, setDate] = useState('');
  const [name, setName] = useState('');
  const [resetKey, setResetKey] = useState(0);
  return (
    <div className={classes.fresh} key={resetKey}>
      <Entry label={t.levels.date} type="date" value={date} commit={(text) => void setDate(text)} />
      <Entry label={t.levels.day} placeholder={t.levels.day} value={name} commit={(text) => void setName(text)} />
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
        {t.levels.add}
      </Button>
    </div>
  );
}

function YearlyClosures({ value, change }: Pick<CalendarFormProps, 'value' | 'change'>) {
  const t = useText();
  const list = groupsOf(value, 'closures');
  return (
    <section className={classes.section} aria-label={t.levels.yearly}>
      <h3 className={classes.title}>{t.levels.yearly}</h3>
      {list.map((closure, i) => {
        const itemName = textOf(closure, 'name');
        const entry = (name: string, label: string, isValid: (text: string) => boolean, errorText: string) => (
          <Entry
            label={`${label}: ${itemName}`}
            value={textOf(closure, name)}
            wrong={errorText}
            commit={(text) => {
              if (!isValid(text)) return false;
              change((current) => {
                const all = groupsOf(current, 'closures');
                return { ...current, closures: replaced(all, i, withValue(all[i] ?? {}, name, text)) };
              });
              return true;
            }}
          />
        );
        return (
          <div key={`${itemName}-${String(i)}`} className={classes.closure}>
            {entry('from', t.levels.from, (text) => monthDayPattern.test(text), t.levels.monthDay)}
            {entry('to', t.levels.to, (text) => monthDayPattern.test(text), t.levels.monthDay)}
            {entry('name', t.levels.day, (text) => text !== '', t.levels.day)}
            <RemoveItemButton what={itemName} name="closures" at={i} change={change} />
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
              closures: [...groupsOf(current, 'closures'), { from: '12-31', to: '12-31', name: t.levels.closed }],
            }));
          }}
        >
          {t.levels.add}
        </Button>
      </div>
    </section>
  );
}
