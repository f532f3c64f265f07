import { Button, Menu } from '@mantine/core';
import { IconCalendar, IconLayoutGrid, IconLayoutKanban, IconList } from '@tabler/icons-react';
import type { KindDetail } from '@/bridge/api.gen';
import type { RecordQuery } from '@/lib/recordQuery';
import { useText } from '@/state/language';
import { filterName } from './FilterBar';

/** The fields whose values can be the columns of a board, and the groups of a list: its state first, then all others that have one value of few. */
export function columnFields(kind: KindDetail | undefined): string[] {
  const fields = (kind?.fields ?? []).filter(
    (field) =>
      kind?.filters.includes(field.name) === true &&
      ['register', 'state'].includes(field.rule) &&
      (['choice', 'ref'].includes(field.type) || (field.choices ?? []).length > 0) &&
      field.name !== 'caller',
  );
  return fields.sort((a, b) => Number(b.rule === 'state') - Number(a.rule === 'state')).map((field) => field.name);
}

const icons = { list: IconList, cards: IconLayoutGrid, board: IconLayoutKanban, calendar: IconCalendar } as const;
type Shape = keyof typeof icons;

interface ShapesProps {
  kind: KindDetail | undefined;
  /** whether its records can be drawn as cards */
  cards: boolean;
  query: RecordQuery;
  onQuery: (query: RecordQuery) => void;
}

/** Whether records are drawn as a list, on a board or in a calendar, and by which field. */
export function Shapes({ kind, cards, query, onQuery }: ShapesProps) {
  const t = useText();
  const now: Shape = query.as ?? 'list';
  const Picture = icons[now];
  const fields = columnFields(kind);
  const dates = kind?.dates ?? [];
  const { as: _as, by: _by, group: _group, ...plain } = query;
  const item = (label: string, chosen: boolean, next: RecordQuery) => (
    <Menu.RadioItem
      key={label}
      value={label}
      checked={chosen}
      fw={chosen ? 600 : 400}
      onChange={() => {
        onQuery(next);
      }}
    >
      {label}
    </Menu.RadioItem>
  );
  return (
    <Menu position="bottom-end">
      <Menu.Target>
        <Button
          variant="subtle"
          color="gray"
          leftSection={<Picture size={16} stroke={1.5} aria-hidden />}
          aria-label={`${t.records.shownAs}: ${t.records[now]}`}
        >
          {t.records[now]}
        </Button>
      </Menu.Target>
      <Menu.Dropdown mah="70vh" style={{ overflow: 'auto' }}>
        {item(t.records.list, now === 'list' && query.group === undefined, plain)}
        {cards && item(t.records.cards, now === 'cards', { ...plain, as: 'cards' })}
        {fields.length > 0 && <Menu.Label>{`${t.records.board}: ${t.records.columnsBy}`}</Menu.Label>}
        {fields.map((field) =>
          item(filterName(t, kind, field), now === 'board' && (query.by ?? fields[0]) === field, {
            ...plain,
            as: 'board',
            by: field,
          }),
        )}
        {dates.length > 0 && <Menu.Label>{`${t.records.calendar}: ${t.records.daysBy}`}</Menu.Label>}
        {dates.map((date) =>
          item(filterName(t, kind, date), now === 'calendar' && (query.by ?? dates[0]) === date, {
            ...plain,
            as: 'calendar',
            by: date,
          }),
        )}
        {fields.length > 0 && <Menu.Label>{`${t.records.list}: ${t.records.groupBy}`}</Menu.Label>}
        {fields.map((field) =>
          item(filterName(t, kind, field), now === 'list' && query.group === field, { ...plain, group: field }),
        )}
      </Menu.Dropdown>
    </Menu>
  );
}
