import { Button, Checkbox, FileButton, Group as Row } from '@mantine/core';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Holiday } from '@/bridge/api.gen';
import { dayOf } from '@/lib/days';
import { savedText } from '@/lib/textEncoding';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { type ChangeValue, groupsOf, type Group, textOf } from './formValue';
import classes from './sla.module.css';

interface Read {
  days: Holiday[];
  left: number;
  lastYear: number | undefined;
}

/** Takes holidays from a calendar file, those of one country or of several. */
export function HolidayFile({ change }: { change: ChangeValue }) {
  const t = useText();
  const today = dayOf(useNow());
  const [read, setRead] = useState<Read | null>(null);
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const pick = async (file: File | null) => {
    if (file === null) return;
    try {
      const { days, left, lastYear } = await api.holidays(savedText(new Uint8Array(await file.arrayBuffer())) ?? '');
      setRead({ days: days ?? [], left, lastYear });
      setChosen(new Set((days ?? []).slice(0, 1).map((day) => day.group)));
    } catch (error) {
      toastError(error);
    }
  };
  const groups = [...new Set((read?.days ?? []).map((day) => day.group))];
  const taken = (read?.days ?? []).filter((day) => chosen.has(day.group));
  return (
    <>
      <FileButton accept=".ics,text/calendar" onChange={(file) => void pick(file)}>
        {(props) => (
          <Button {...props} size="compact-xs" variant="default">
            {t.levels.holidays}
          </Button>
        )}
      </FileButton>
      <Dialog
        opened={read !== null}
        onClose={() => {
          setRead(null);
        }}
        title={t.levels.holidaysTitle}
      >
        <div className={classes.choose}>
          <p className={classes.hint}>{t.levels.holidaysHint}</p>
          {groups.map((group) => {
            const days = (read?.days ?? []).filter((day) => day.group === group);
            return (
              <Checkbox
                key={group}
                label={t.levels.allOf(group, days.length)}
                description={[...new Set(days.map((day) => day.name))].join(', ')}
                checked={chosen.has(group)}
                onChange={(event) => {
                  const next = new Set(chosen);
                  if (event.currentTarget.checked) next.add(group);
                  else next.delete(group);
                  setChosen(next);
                }}
              />
            );
          })}
          {read !== null && read.left > 0 && <p className={classes.hint}>{t.levels.holidaysLeft(read.left)}</p>}
          {read?.lastYear !== undefined && <p className={classes.hint}>{t.levels.holidaysThrough(read.lastYear)}</p>}
          {taken.length > 0 && taken.every((day) => !day.yearly && day.to < today) && (
            <p role="alert">{t.levels.holidaysPast}</p>
          )}
          <Row gap={8}>
            <Button
              disabled={taken.length === 0}
              onClick={() => {
                change((now) => withHolidays(now, taken));
                setRead(null);
              }}
            >
              {t.levels.take(taken.length)}
            </Button>
          </Row>
        </div>
      </Dialog>
    </>
  );
}

/** A calendar with further holidays. Days that it has already stay as they are: perhaps somebody gave them hours. */
export function withHolidays(calendar: Group, days: readonly Holiday[]): Group {
  const closures = [...groupsOf(calendar, 'closures')];
  const exceptions = [...groupsOf(calendar, 'exceptions')];
  for (const day of days) {
    const [from, to] = [day.from.slice(5), day.to.slice(5)];
    if (day.yearly) {
      const known = datesOf(day).every((date) =>
        closures.some((one) => covers(textOf(one, 'from'), textOf(one, 'to'), date.slice(5))),
      );
      if (!known) closures.push({ from, to, name: day.name });
      continue;
    }
    for (const date of datesOf(day)) {
      if (!exceptions.some((one) => textOf(one, 'date') === date)) exceptions.push({ date, name: day.name });
    }
  }
  exceptions.sort((a, b) => textOf(a, 'date').localeCompare(textOf(b, 'date')));
  return {
    ...calendar,
    ...(exceptions.length > 0 ? { exceptions } : {}),
    ...(closures.length > 0 ? { closures } : {}),
  };
}

/** Whether a yearly closure, which may go over New Year, has a day in it. */
const covers = (from: string, to: string, day: string): boolean =>
  from <= to ? from <= day && day <= to : day >= from || day <= to;

function datesOf({ from, to }: Holiday): string[] {
  const dates: string[] = [];
  for (const at = new Date(`${from}T00:00:00Z`); at <= new Date(`${to}T00:00:00Z`); at.setUTCDate(at.getUTCDate() + 1))
    dates.push(at.toISOString().slice(0, 10));
  return dates;
}
