import { Button, Checkbox, FileButton, Group as Row } from '@mantine/core';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Holiday, Holidays } from '@/bridge/api.gen';
import { dayOf } from '@/lib/days';
import { decodeTextFile } from '@/lib/textEncoding';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { type UpdateValue, getMappings, type Mapping, getString } from './formValue';
import classes from './sla.module.css';

/**
 * A button that reads holidays from an iCalendar file and opens a dialog for choosing which of them to add to the
 * business calendar. It warns if all chosen days are in the past.
 */
export function HolidayFile({ change }: { change: UpdateValue }) {
  const t = useText();
  const today = dayOf(useNow());
  const [parsed, setParsed] = useState<Holidays | null>(null);
  const [chosen, setChosen] = useState<ReadonlySet<Holiday>>(new Set());
  const loadFile = async (file: File | null) => {
    if (file === null) return;
    try {
      const { days, left, lastYear } = await api.holidays(
        decodeTextFile(new Uint8Array(await file.arrayBuffer())) ?? '',
      );
      setParsed({ days: days ?? [], left, lastYear });
      setChosen(new Set(days?.filter((day) => day.group === days[0]?.group)));
    } catch (error) {
      toastError(error);
    }
  };
  const groups = [...new Set((parsed?.days ?? []).map((day) => day.group))];
  const selectedDays = (parsed?.days ?? []).filter((day) => chosen.has(day));
  return (
    <>
      <FileButton accept=".ics,text/calendar" onChange={(file) => void loadFile(file)}>
        {(props) => (
          <Button {...props} size="compact-xs" variant="default">
            {t.sla.holidays}
          </Button>
        )}
      </FileButton>
      <Dialog
        opened={parsed !== null}
        onClose={() => {
          setParsed(null);
        }}
        title={t.sla.holidaysTitle}
      >
        <div className={classes.choose}>
          <p className={classes.hint}>{t.sla.holidaysHint}</p>
          {groups.map((group) => (
            <HolidayGroup
              key={group}
              name={group}
              days={(parsed?.days ?? []).filter((day) => day.group === group)}
              chosen={chosen}
              onChange={setChosen}
            />
          ))}
          {parsed !== null && parsed.left > 0 && (
            <p className={classes.hint}>{t.sla.holidaysSkipped({ count: parsed.left })}</p>
          )}
          {parsed?.lastYear !== undefined && (
            <p className={classes.hint}>{t.sla.holidaysThrough({ year: parsed.lastYear })}</p>
          )}
          {selectedDays.length > 0 && selectedDays.every((day) => !day.yearly && day.to < today) && (
            <p role="alert" className={classes.warning}>
              {t.sla.holidaysPast}
            </p>
          )}
          <Row gap={8}>
            <Button
              disabled={selectedDays.length === 0}
              onClick={() => {
                change((current) => withHolidays(current, selectedDays));
                setParsed(null);
              }}
            >
              {t.sla.importDays({ count: selectedDays.length })}
            </Button>
          </Row>
        </div>
      </Dialog>
    </>
  );
}

interface HolidayGroupProps {
  name: string;
  days: readonly Holiday[];
  chosen: ReadonlySet<Holiday>;
  onChange: (chosen: ReadonlySet<Holiday>) => void;
}

/** A checkbox for a group of holidays, such as a country, and one for each holiday that covers all its years. */
function HolidayGroup({ name, days, chosen, onChange }: HolidayGroupProps) {
  const t = useText();
  const checkbox = (label: string, covered: readonly Holiday[]) => {
    const isChecked = covered.every((day) => chosen.has(day));
    return (
      <Checkbox
        key={label}
        label={label}
        checked={isChecked}
        indeterminate={!isChecked && covered.some((day) => chosen.has(day))}
        onChange={() => {
          onChange(new Set(isChecked ? [...chosen].filter((day) => !covered.includes(day)) : [...chosen, ...covered]));
        }}
      />
    );
  };
  return (
    <>
      {checkbox(t.sla.allOf({ group: name === '' ? t.sla.otherHolidays : name, days: days.length }), days)}
      <div className={classes.holidays}>
        {[...new Set(days.map((day) => day.name))].map((holiday) =>
          checkbox(
            holiday === '' ? t.sla.otherHolidays : holiday,
            days.filter((day) => day.name === holiday),
          ),
        )}
      </div>
    </>
  );
}

/** Adds holidays to a calendar. Days that it already has are left unchanged, because they may have custom hours. */
export function withHolidays(calendar: Mapping, days: readonly Holiday[]): Mapping {
  const closures = [...getMappings(calendar, 'closures')];
  const exceptions = [...getMappings(calendar, 'exceptions')];
  for (const day of days) {
    const [from, to] = [day.from.slice(5), day.to.slice(5)];
    if (day.yearly) {
      const known = datesOf(day).every((date) =>
        closures.some((closure) =>
          closureIncludes(getString(closure, 'from'), getString(closure, 'to'), date.slice(5)),
        ),
      );
      if (!known) closures.push({ from, to, name: day.name });
      continue;
    }
    for (const date of datesOf(day)) {
      if (!exceptions.some((exception) => getString(exception, 'date') === date))
        exceptions.push({ date, name: day.name });
    }
  }
  exceptions.sort((a, b) => getString(a, 'date').localeCompare(getString(b, 'date')));
  return {
    ...calendar,
    ...(exceptions.length > 0 ? { exceptions } : {}),
    ...(closures.length > 0 ? { closures } : {}),
  };
}

/** Reports whether a yearly closure, which may span New Year, includes a day. All arguments are MM-DD. */
const closureIncludes = (from: string, to: string, day: string): boolean =>
  from <= to ? from <= day && day <= to : day >= from || day <= to;

/** Returns every date of a holiday as YYYY-MM-DD, including the last. */
function datesOf({ from, to }: Holiday): string[] {
  const dates: string[] = [];
  for (const at = new Date(`${from}T00:00:00Z`); at <= new Date(`${to}T00:00:00Z`); at.setUTCDate(at.getUTCDate() + 1))
    dates.push(at.toISOString().slice(0, 10));
  return dates;
}
