import { Input } from '@mantine/core';
import type { ReactNode } from 'react';
import { formatCalendarDay, isFullDay } from '@/lib/days';
import { formatLocale } from '@/lib/i18n';
import { useLanguage, useText } from '@/state/language';
import { type BaseInputProps, ParsedInput } from './ParsedInput';

interface DateInputProps extends BaseInputProps {
  /** such as 2026-12-24; empty for none */
  value: string;
  /** gets an empty text while the date is incomplete */
  onChange: (day: string) => void;
}

/**
 * The native date input, which follows the system locale. It rejects two-digit years, which the browser would read as,
 * say, the year 26. If the system locale differs from the UI's formatting locale, the date is also spelled out below.
 */
export function DateInput({ value, onChange, ...input }: DateInputProps) {
  const t = useText();
  const language = useLanguage();
  // The system's order of day and month may differ from that of the UI language, so the date is also spelled out.
  const spelledOut = navigator.language !== formatLocale(language) && isFullDay(value);
  const withSpelledOutDate = (field: ReactNode) => (
    <>
      {input.inputContainer?.(field) ?? field}
      {spelledOut && (
        <Input.Description mt={4}>{formatCalendarDay(value, language, { dateStyle: 'long' })}</Input.Description>
      )}
    </>
  );
  return (
    <ParsedInput
      input={{ ...input, type: 'date', max: '9999-12-31', inputContainer: withSpelledOutDate }}
      value={value === '' ? null : value}
      onChange={(day) => {
        onChange(day ?? '');
      }}
      parse={(typed) => (isFullDay(typed) ? typed : null)}
      format={String}
      parseError={t.common.notDate}
    />
  );
}
