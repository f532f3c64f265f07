import { Button, Group, Menu } from '@mantine/core';
import { IconCalendar, IconLayoutGrid, IconLayoutKanban, IconList } from '@tabler/icons-react';
import type { KindDetail } from '@/bridge/api.gen';
import type { RecordQuery } from '@/lib/recordQuery';
import { useText } from '@/state/language';
import { DropdownMenu } from '@/ui/dropdowns';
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
      closeMenuOnClick
      fw={chosen ? 600 : 400}
      onChange={() => {
        onQuery(next);
      }}
    >
      {label}
    </Menu.RadioItem>
  );
  const column = (
    label: string,
    names: readonly string[],
    chosen: string | undefined,
    queryFor: (name: string) => RecordQuery,
  ) =>
    names.length > 0 && (
      <div role="group" aria-label={label}>
        <Menu.Label>{label}</Menu.Label>
        {names.map((name) => item(filterName(t, kind, name), name === chosen, queryFor(name)))}
      </div>
    );
  return (
    <DropdownMenu
      position="bottom-end"
      button={
        <Button
          variant="subtle"
          color="gray"
          leftSection={<LayoutIcon size={16} stroke={1.5} aria-hidden />}
          aria-label={`${t.records.layout}: ${t.records[current]}`}
        >
          {t.records[current]}
        </Button>
      }
    >
      <Menu.Dropdown mah="70vh" maw="95vw" style={{ overflow: 'auto' }}>
        {item(t.records.list, current === 'list' && query.group === undefined, plain)}
        {cards && item(t.records.cards, current === 'cards', { ...plain, as: 'cards' })}
        <Group align="flex-start" gap={4}>
          {column(
            `${t.records.list}: ${t.records.groupBy}`,
            fields,
            current === 'list' ? query.group : undefined,
            (group) => ({ ...plain, group }),
          )}
          {column(
            `${t.records.board}: ${t.records.columnsBy}`,
            fields,
            current === 'board' ? (query.by ?? fields[0]) : undefined,
            (by) => ({ ...plain, as: 'board', by }),
          )}
          {column(
            `${t.records.calendar}: ${t.records.daysBy}`,
            dates,
            current === 'calendar' ? (query.by ?? dates[0]) : undefined,
            (by) => ({ ...plain, as: 'calendar', by }),
          )}
        </Group>
      </Menu.Dropdown>
    </DropdownMenu>
  );
}
