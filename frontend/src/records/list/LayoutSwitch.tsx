import { Button, Menu } from '@mantine/core';
import { IconCalendar, IconLayoutGrid, IconLayoutKanban, IconList } from '@tabler/icons-react';
import type { KindDetail } from '@/bridge/api.gen';
import type { RecordQuery } from '@/lib/recordQuery';
import { useText } from '@/state/language';
import { filterName } from './FilterBar';

/**
 * Returns the fields that can define board columns or list groups: the state first, then other single-valued choice and reference fields
 * that the kind can be filtered by. The requester is left out.
 */
export function groupableFields(kind: KindDetail | undefined): string[] {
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
type Layout = keyof typeof icons;

interface LayoutSwitchProps {
  kind: KindDetail | undefined;
  /** whether the kind has a card layout */
  cards: boolean;
  query: RecordQuery;
  onQuery: (query: RecordQuery) => void;
}

/** A menu for choosing the list, card, board or calendar layout and the field to group by. */
export function LayoutSwitch({ kind, cards, query, onQuery }: LayoutSwitchProps) {
  const t = useText();
  const current: Layout = query.as ?? 'list';
  const LayoutIcon = icons[current];
  const fields = groupableFields(kind);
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
          leftSection={<LayoutIcon size={16} stroke={1.5} aria-hidden />}
          aria-label={`${t.records.layout}: ${t.records[current]}`}
        >
          {t.records[current]}
        </Button>
      </Menu.Target>
      <Menu.Dropdown mah="70vh" style={{ overflow: 'auto' }}>
        {item(t.records.list, current === 'list' && query.group === undefined, plain)}
        {cards && item(t.records.cards, current === 'cards', { ...plain, as: 'cards' })}
        {fields.length > 0 && <Menu.Label>{`${t.records.board}: ${t.records.columnsBy}`}</Menu.Label>}
        {fields.map((field) =>
          item(filterName(t, kind, field), current === 'board' && (query.by ?? fields[0]) === field, {
            ...plain,
            as: 'board',
            by: field,
          }),
        )}
        {dates.length > 0 && <Menu.Label>{`${t.records.calendar}: ${t.records.daysBy}`}</Menu.Label>}
        {dates.map((date) =>
          item(filterName(t, kind, date), current === 'calendar' && (query.by ?? dates[0]) === date, {
            ...plain,
            as: 'calendar',
            by: date,
          }),
        )}
        {fields.length > 0 && <Menu.Label>{`${t.records.list}: ${t.records.groupBy}`}</Menu.Label>}
        {fields.map((field) =>
          item(filterName(t, kind, field), current === 'list' && query.group === field, { ...plain, group: field }),
        )}
      </Menu.Dropdown>
    </Menu>
  );
}
