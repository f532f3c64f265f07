import { Button, CloseButton, Menu, SegmentedControl, TextInput } from '@mantine/core';
import { useDebouncedCallback } from '@mantine/hooks';
import { IconPlus, IconSearch } from '@tabler/icons-react';
import { memo, type RefObject, useState } from 'react';
import type { FacetCount, KindDetail } from '@/bridge/api.gen';
import { type Catalogue, fieldLabel } from '@/lib/i18n';
import { isFiltered, type RecordQuery, withFilter } from '@/lib/recordQuery';
import { useText } from '@/state/language';
import { DateFilter } from './DateFilter';
import { FacetFilter } from './FacetFilter';
import { FigureFilter } from './NumberRangeFilter';
import { RefFilter } from './RefFilter';
import classes from './records.module.css';

/** Filters that are always there, where the records have them. */
const usual: readonly string[] = ['status', 'stage', 'priority', 'roles', 'team', 'assignee', 'owner'];
/** What the standing views filter by. */
const viewed: readonly string[] = ['phase', 'mark'];
/** Filters whose choices are words of the configuration, and no names that people gave; so are those of all choices. */
const worded: readonly string[] = ['status', 'stage', 'priority', 'kind', 'category'];

export function filterName(t: Catalogue, kind: KindDetail | undefined, field: string): string {
  const dates: Record<string, string> = {
    kind: t.tickets.kind,
    due: t.tickets.due,
    createdAt: t.tickets.created,
    changedAt: t.tickets.changed,
    import: t.exchange.importTitle,
  };
  if (dates[field] !== undefined) return dates[field];
  return fieldLabel(t, field, kind?.fields.find((one) => one.name === field)?.label ?? field);
}

/** The field that says how far a record of a kind is. */
const stateField = (kind: KindDetail | undefined): string | undefined =>
  kind?.fields.find((field) => field.rule === 'state')?.name;

interface FilterBarProps {
  query: RecordQuery;
  /** by field what can be chosen */
  facets: Record<string, FacetCount[]>;
  kind: KindDetail | undefined;
  onChange: (query: RecordQuery) => void;
  searchBox: RefObject<HTMLInputElement | null>;
  /** whether the list has records of several kinds */
  mixed: boolean;
  /** its states stand side by side to be chosen at once */
  byState: boolean;
  /** the filters that are always there, in place of the usual ones */
  standing?: readonly string[] | undefined;
}

/** Text and facets that narrow the list; drawn again only when they change. */
export const FilterBar = memo(function FilterBar(props: FilterBarProps) {
  const { query, facets, kind, onChange, searchBox, mixed, byState, standing = usual } = props;
  const t = useText();
  const [added, setAdded] = useState<string | null>(null);
  const dates = kind?.dates ?? [];
  const figures = kind?.figures ?? [];
  // Of these there are too many to list and count, such as callers.
  const referring = (kind?.fields ?? []).filter(
    (one) =>
      one.type === 'ref' &&
      one.target !== undefined &&
      kind?.filters.includes(one.name) === true &&
      facets[one.name] === undefined,
  );
  const offered = [
    ...referring.map((one) => one.name),
    ...Object.keys(facets).filter((field) => !viewed.includes(field) && (mixed || field !== 'kind')),
    ...dates,
    ...figures,
  ];
  const state = byState ? stateField(kind) : undefined;
  const oneState = state !== undefined && (query.filters[state]?.length ?? 0) < 2;
  const always = standing.filter((field) => offered.includes(field) && !(oneState && field === state));
  const chosen = Object.keys(query.filters).filter(
    (field) => !always.includes(field) && !(oneState && field === state),
  );
  const shown = [...always, ...chosen, ...(added === null || chosen.includes(added) ? [] : [added])];
  const hidden = offered.filter((field) => !shown.includes(field) && field !== state);
  return (
    <div className={classes.bar} role="search" aria-label={t.common.filter}>
      <TextFilter
        value={query.q}
        onChange={(q) => {
          onChange({ ...query, q });
        }}
        box={searchBox}
      />
      {oneState && (
        <SegmentedControl
          size="xs"
          aria-label={filterName(t, kind, state)}
          value={query.filters[state]?.[0] ?? ''}
          onChange={(key) => {
            onChange(withFilter(query, state, key === '' ? [] : [key]));
          }}
          data={[
            { value: '', label: t.tickets.all },
            ...(kind?.states ?? []).map(({ key, label }) => ({ value: key, label: t.common.word(label) })),
          ]}
        />
      )}
      {shown.map((field) => {
        const refers = referring.find((one) => one.name === field);
        if (refers !== undefined)
          return (
            <RefFilter
              key={field}
              label={filterName(t, kind, field)}
              target={refers.target ?? ''}
              chosen={query.filters[field] ?? []}
              onChange={(ids) => {
                onChange(withFilter(query, field, ids));
              }}
              open={field === added}
            />
          );
        if (figures.includes(field))
          return (
            <FigureFilter
              key={field}
              label={filterName(t, kind, field)}
              span={query.filters[field]?.[0] ?? ''}
              onChange={(span) => {
                onChange(withFilter(query, field, span === '' ? [] : [span]));
              }}
              open={field === added}
            />
          );
        return dates.includes(field) ? (
          <DateFilter
            key={field}
            label={filterName(t, kind, field)}
            span={query.filters[field]?.[0] ?? ''}
            onChange={(span) => {
              onChange(withFilter(query, field, span === '' ? [] : [span]));
            }}
            open={field === added}
          />
        ) : (
          <FacetFilter
            key={field}
            label={filterName(t, kind, field)}
            worded={worded.includes(field) || kind?.fields.find((one) => one.name === field)?.type === 'choice'}
            facets={facets[field] ?? []}
            chosen={query.filters[field] ?? []}
            onChange={(keys) => {
              onChange(withFilter(query, field, keys));
            }}
            open={field === added}
          />
        );
      })}
      {hidden.length > 0 && (
        <Menu position="bottom-start">
          <Menu.Target>
            <Button
              variant="subtle"
              color="gray"
              size="compact-sm"
              leftSection={<IconPlus size={14} stroke={1.5} aria-hidden />}
            >
              {t.common.addFilter}
            </Button>
          </Menu.Target>
          <Menu.Dropdown mah="70vh" style={{ overflow: 'auto' }}>
            {hidden.map((field) => (
              <Menu.Item
                key={field}
                onClick={() => {
                  setAdded(field);
                }}
              >
                {filterName(t, kind, field)}
              </Menu.Item>
            ))}
          </Menu.Dropdown>
        </Menu>
      )}
      {isFiltered(query) && (
        <Button
          variant="subtle"
          size="compact-sm"
          onClick={() => {
            setAdded(null);
            onChange({ ...query, q: '', filters: {} });
          }}
        >
          {t.common.clearFilters}
        </Button>
      )}
    </div>
  );
});

const typingMs = 15;

function TextFilter({
  value,
  onChange,
  box,
}: {
  value: string;
  onChange: (q: string) => void;
  box: RefObject<HTMLInputElement | null>;
}) {
  const t = useText();
  // Only while somebody types it is ahead of what the list is filtered by.
  const [typed, setTyped] = useState<string | null>(null);
  const shown = typed ?? value;
  const tell = useDebouncedCallback(onChange, typingMs);
  const type = (text: string) => {
    setTyped(text);
    tell(text.trim());
  };
  return (
    <TextInput
      ref={box}
      className={classes.search ?? ''}
      aria-label={t.tickets.filterText}
      placeholder={t.tickets.filterText}
      value={shown}
      leftSection={<IconSearch size={14} stroke={1.5} aria-hidden />}
      rightSection={
        shown === '' ? null : (
          <CloseButton
            size="xs"
            aria-label={t.common.clear}
            onClick={() => {
              type('');
              box.current?.focus();
            }}
          />
        )
      }
      onBlur={() => {
        setTyped(null);
      }}
      onChange={(e) => {
        type(e.currentTarget.value);
      }}
      onKeyDown={(e) => {
        if (e.key !== 'Escape' && e.key !== 'Enter') return;
        e.preventDefault();
        e.currentTarget.blur();
        document.querySelector<HTMLElement>('[role="grid"]')?.focus();
      }}
    />
  );
}
