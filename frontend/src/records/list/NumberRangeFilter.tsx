import { Button, Group, Popover, Stack, TextInput } from '@mantine/core';
import { useState } from 'react';
import { type Catalogue, formatLocale } from '@/lib/i18n';
import { moneyScale, parseAmount } from '@/lib/money';
import { useLanguage, useText } from '@/state/language';
import { TextButton } from '@/ui/buttons';
import { FilterPanel, type RangeFilterProps } from './FilterPanel';

/** The API's filter value for records without a number. */
const noValue = '-';

/** Formats a number filter for display: one number, "from..to" with either end optional, or "-" for no value. */
export function formatNumberRange(t: Catalogue, language: string, span: string): string {
  if (span === noValue) return t.records.noValue;
  const format = (bound: string) => Number(bound).toLocaleString(formatLocale(language));
  const [from = '', to = from] = span.split('..');
  if (from === to) return format(from);
  if (from === '') return t.records.date.until({ date: format(to) });
  return to === '' ? t.records.date.since({ date: format(from) }) : `${format(from)} – ${format(to)}`;
}

/** Converts localised input to the API's number format. Returns '' for blank input and null if it is not a number. */
export function parseRangeBound(text: string, language: string): string | null {
  const hundredths = parseAmount(text, language);
  if (hundredths === null) return text.trim() === '' ? '' : null;
  return String(hundredths / moneyScale);
}

/**
 * Filters a list by a range of numbers or amounts. `span` is "from..to" with either end optional, "-" for records
 * without a value, or '' for no filter. With `open`, the popover starts open.
 */
export function NumberRangeFilter({ label, span, onChange, open = false }: RangeFilterProps) {
  const t = useText();
  const language = useLanguage();
  return (
    <FilterPanel
      label={label}
      summary={span !== '' && formatNumberRange(t, language, span)}
      maxWidth={300}
      defaultOpened={open}
    >
      <Popover.Dropdown p={10}>
        <Bounds label={label} span={span} onChange={onChange} />
      </Popover.Dropdown>
    </FilterPanel>
  );
}

/**
 * The inputs for a range's bounds, with buttons for "no value" and for clearing. The range is reported only while both bounds are valid.
 */
function Bounds({ label, span, onChange }: Omit<RangeFilterProps, 'open'>) {
  const t = useText();
  const language = useLanguage();
  const shown = (bound: string) => (bound === '' ? '' : Number(bound).toLocaleString(formatLocale(language)));
  const [first = '', last = first] = span === noValue ? [] : span.split('..');
  const [typed, setTyped] = useState([shown(first), shown(last)] as const);
  const type = (from: string, to: string) => {
    setTyped([from, to]);
    const [least, most] = [parseRangeBound(from, language), parseRangeBound(to, language)];
    if (least !== null && most !== null) onChange(least === '' && most === '' ? '' : `${least}..${most}`);
  };
  const errorFor = (text: string) => (parseRangeBound(text, language) === null ? t.records.noNumber : undefined);
  return (
    <Stack gap={6} role="group" aria-label={label}>
      <Group gap={8} wrap="nowrap" align="start">
        <TextInput
          size="xs"
          w={110}
          inputMode="decimal"
          label={t.records.date.from}
          value={typed[0]}
          error={errorFor(typed[0])}
          onChange={(e) => {
            type(e.currentTarget.value, typed[1]);
          }}
        />
        <TextInput
          size="xs"
          w={110}
          inputMode="decimal"
          label={t.records.date.to}
          value={typed[1]}
          error={errorFor(typed[1])}
          onChange={(e) => {
            type(typed[0], e.currentTarget.value);
          }}
        />
      </Group>
      <Button
        variant={span === noValue ? 'light' : 'subtle'}
        color="gray"
        size="compact-sm"
        justify="start"
        aria-pressed={span === noValue}
        onClick={() => {
          setTyped(['', '']);
          onChange(noValue);
        }}
      >
        {t.records.noValue}
      </Button>
      {span !== '' && (
        <TextButton
          onClick={() => {
            type('', '');
          }}
        >
          {t.common.clear}
        </TextButton>
      )}
    </Stack>
  );
}
