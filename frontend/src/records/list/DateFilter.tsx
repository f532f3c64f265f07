import { Button, Group, Popover, Stack, TextInput } from '@mantine/core';
import { IconChevronDown } from '@tabler/icons-react';
import type { Catalogue } from '@/lib/i18n';
import { useLanguage, useText } from '@/state/language';

/** Spans that stay true from day to day, as the program takes them. */
const spans = {
  overdue: '..now',
  today: 'today',
  nextWeek: 'today..today+7',
  lastWeek: 'today-7..today',
  lastMonth: 'today-30..today',
  none: '-',
} as const;
type Span = keyof typeof spans;

const spanNames = Object.keys(spans) as Span[];

const dayPattern = /^\d{4}-\d\d-\d\d$/;

function dayIn(language: string, day: string): string {
  return dayPattern.test(day) ? new Date(`${day}T12:00:00`).toLocaleDateString(language, { dateStyle: 'medium' }) : day;
}

/** A span of time in words. */
export function spanWords(t: Catalogue, language: string, span: string): string {
  const known = spanNames.find((name) => spans[name] === span);
  if (known !== undefined) return t.records.date[known];
  const [from = '', to = from] = span.split('..');
  if (from === to) return dayIn(language, from);
  if (from === '') return t.records.date.until(dayIn(language, to));
  return to === '' ? t.records.date.since(dayIn(language, from)) : `${dayIn(language, from)} – ${dayIn(language, to)}`;
}

interface DateFilterProps {
  label: string;
  /** as the program takes it; empty where there is no filter */
  span: string;
  onChange: (span: string) => void;
  /** opens by itself, when the filter was just added */
  open?: boolean;
}

/** Keeps what lies within some days. */
export function DateFilter({ label, span, onChange, open = false }: DateFilterProps) {
  const t = useText();
  const language = useLanguage();
  const [from = '', to = from] = span.split('..');
  const bound = (day: string) => (dayPattern.test(day) ? day : '');
  const set = (first: string, last: string) => {
    onChange(first === '' && last === '' ? '' : `${first}..${last}`);
  };
  return (
    <Popover position="bottom-start" defaultOpened={open} trapFocus returnFocus>
      <Popover.Target>
        <Button
          variant={span === '' ? 'default' : 'light'}
          size="compact-sm"
          rightSection={<IconChevronDown size={14} stroke={1.5} aria-hidden />}
          maw={300}
        >
          {span === '' ? label : `${label}: ${spanWords(t, language, span)}`}
        </Button>
      </Popover.Target>
      <Popover.Dropdown p={10}>
        <Stack gap={6} role="group" aria-label={label}>
          <Group gap={8} wrap="nowrap">
            <TextInput
              type="date"
              size="xs"
              label={t.records.date.from}
              value={bound(from)}
              onChange={(e) => {
                set(e.currentTarget.value, bound(to));
              }}
            />
            <TextInput
              type="date"
              size="xs"
              label={t.records.date.to}
              value={bound(to)}
              onChange={(e) => {
                set(bound(from), e.currentTarget.value);
              }}
            />
          </Group>
          {spanNames.map((name) => (
            <Button
              key={name}
              variant={spans[name] === span ? 'light' : 'subtle'}
              color="gray"
              size="compact-sm"
              justify="start"
              aria-pressed={spans[name] === span}
              onClick={() => {
                onChange(spans[name]);
              }}
            >
              {t.records.date[name]}
            </Button>
          ))}
          {span !== '' && (
            <Button
              variant="subtle"
              size="compact-xs"
              onClick={() => {
                onChange('');
              }}
            >
              {t.common.clear}
            </Button>
          )}
        </Stack>
      </Popover.Dropdown>
    </Popover>
  );
}
