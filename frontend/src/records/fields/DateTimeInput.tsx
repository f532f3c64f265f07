import { Group, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { FieldValue } from '@/bridge/api.gen';
import { fromLocalInput, parseInstant, toLocalInput } from '@/lib/time';
import { dayMeant } from '@/lib/dateOnly';
import { isDay } from '@/lib/days';
import { useText } from '@/state/language';
import { DateInput } from '@/ui/inputs/DateInput';
import type { InputLook } from '@/ui/inputs/ParsedInput';

interface InstantInputProps {
  /** the field's name for people; the time of day is called after it */
  label: string;
  /** what the input of the day gets, its label included */
  day: InputLook;
  /** the field means a day, which has no time */
  alone?: boolean;
  value: FieldValue;
  onChange: (value: FieldValue) => void;
}

/** A day, and the time of day where somebody knows it: a day alone is kept as its first minute, and shown without a time. */
export function InstantInput({ label, day, alone = false, value, onChange }: InstantInputProps) {
  const t = useText();
  const [waiting, setWaiting] = useState(''); // a time that was typed before its day
  const given = parseInstant(typeof value === 'string' ? value : '');
  const at = given !== null && alone ? dayMeant(given) : given;
  const [date = '', clock = ''] = at === null ? ['', waiting] : toLocalInput(at).split('T');
  const shown = at !== null && clock === '00:00' ? '' : clock;
  const change = (nextDate: string, nextClock: string) => {
    setWaiting(nextClock);
    if (alone) onChange(isDay(nextDate) ? nextDate : null);
    else onChange(fromLocalInput(`${nextDate}T${nextClock === '' ? '00:00' : nextClock}`)?.toISOString() ?? null);
  };
  return (
    <Group gap={6} align="end">
      <DateInput
        {...day}
        flex="1 1 128px"
        value={date}
        onChange={(next) => {
          change(next, shown);
        }}
      />
      {!alone && (
        <TextInput
          type="time"
          aria-label={t.common.timeOf(label)}
          flex="0 1 96px"
          value={shown}
          onChange={(e) => {
            change(date, e.currentTarget.value);
          }}
        />
      )}
    </Group>
  );
}
