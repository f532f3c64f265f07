import { Input } from '@mantine/core';
import type { ReactNode } from 'react';
import { dayWords, isFullDay } from '@/lib/days';
import { useLanguage, useText } from '@/state/language';
import { type InputLook, ParsedInput } from './ParsedInput';

interface DateInputProps extends InputLook {
  /** such as 2026-12-24; empty for none */
  value: string;
  /** gets an empty text while the date is incomplete */
  onChange: (day: string) => void;
}

/** The system's own date input, which follows its locale. It would take a year typed as 26 for the year 26, so that is refused. */
export function DateInput({ value, onChange, ...input }: DateInputProps) {
  const t = useText();
  const language = useLanguage();
  // The system's order of day and month may not be the one that a reader of the interface's language expects.
  const spelledOut = !navigator.language.startsWith(language) && isFullDay(value);
  const readBack = (field: ReactNode) => (
    <>
      {field}
      {spelledOut && <Input.Description mt={4}>{dayWords(value, language, { dateStyle: 'long' })}</Input.Description>}
    </>
  );
  return (
    <ParsedInput
      input={{ ...input, type: 'date', max: '9999-12-31', inputContainer: readBack }}
      value={value === '' ? null : value}
      onChange={(day) => {
        onChange(day ?? '');
      }}
      parse={(typed) => (isFullDay(typed) ? typed : null)}
      format={String}
      refusal={t.common.notDate}
    />
  );
}
