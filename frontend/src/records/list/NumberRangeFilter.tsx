import { Button, Group, Popover, Stack, TextInput } from '@mantine/core';
import { IconChevronDown } from '@tabler/icons-react';
import { useState } from 'react';
import type { Catalogue } from '@/lib/i18n';
import { moneyScale, parseAmount } from '@/lib/money';
import { useLanguage, useText } from '@/state/language';

/** As the program takes it: that there is no number. */
const noFigure = '-';

/** A span of numbers in words. */
export function figureWords(t: Catalogue, language: string, span: string): string {
  if (span === noFigure) return t.records.noFigure;
  const read = (figure: string) => Number(figure).toLocaleString(language);
  const [from = '', to = from] = span.split('..');
  if (from === to) return read(from);
  if (from === '') return t.records.date.until(read(to));
  return to === '' ? t.records.date.since(read(from)) : `${read(from)} – ${read(to)}`;
}

/** What somebody typed as the program reads it; null where it is no number. */
export function figureTyped(text: string, language: string): string | null {
  const hundredths = parseAmount(text, language);
  if (hundredths === null) return text.trim() === '' ? '' : null;
  return String(hundredths / moneyScale);
}

interface FigureFilterProps {
  label: string;
  /** as the program takes it; empty where there is no filter */
  span: string;
  onChange: (span: string) => void;
  /** opens by itself, when the filter was just added */
  open?: boolean;
}

/** Keeps what lies between two numbers or amounts. */
export function FigureFilter({ label, span, onChange, open = false }: FigureFilterProps) {
  const t = useText();
  const language = useLanguage();
  return (
    <Popover position="bottom-start" defaultOpened={open} trapFocus returnFocus>
      <Popover.Target>
        <Button
          variant={span === '' ? 'default' : 'light'}
          size="compact-sm"
          rightSection={<IconChevronDown size={14} stroke={1.5} aria-hidden />}
          maw={300}
        >
          {span === '' ? label : `${label}: ${figureWords(t, language, span)}`}
        </Button>
      </Popover.Target>
      <Popover.Dropdown p={10}>
        <Bounds label={label} span={span} onChange={onChange} />
      </Popover.Dropdown>
    </Popover>
  );
}

function Bounds({ label, span, onChange }: Omit<FigureFilterProps, 'open'>) {
  const t = useText();
  const language = useLanguage();
  const shown = (bound: string) => (bound === '' ? '' : Number(bound).toLocaleString(language));
  const [first = '', last = first] = span === noFigure ? [] : span.split('..');
  const [typed, setTyped] = useState([shown(first), shown(last)] as const);
  const type = (from: string, to: string) => {
    setTyped([from, to]);
    const [least, most] = [figureTyped(from, language), figureTyped(to, language)];
    if (least !== null && most !== null) onChange(least === '' && most === '' ? '' : `${least}..${most}`);
  };
  const wrong = (text: string) => (figureTyped(text, language) === null ? t.records.noNumber : undefined);
  return (
    <Stack gap={6} role="group" aria-label={label}>
      <Group gap={8} wrap="nowrap" align="start">
        <TextInput
          size="xs"
          w={110}
          inputMode="decimal"
          label={t.records.date.from}
          value={typed[0]}
          error={wrong(typed[0])}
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
          error={wrong(typed[1])}
          onChange={(e) => {
            type(typed[0], e.currentTarget.value);
          }}
        />
      </Group>
      <Button
        variant={span === noFigure ? 'light' : 'subtle'}
        color="gray"
        size="compact-sm"
        justify="start"
        aria-pressed={span === noFigure}
        onClick={() => {
          setTyped(['', '']);
          onChange(noFigure);
        }}
      >
        {t.records.noFigure}
      </Button>
      {span !== '' && (
        <Button
          variant="subtle"
          size="compact-xs"
          onClick={() => {
            type('', '');
          }}
        >
          {t.common.clear}
        </Button>
      )}
    </Stack>
  );
}
