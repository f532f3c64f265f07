import { Button, CloseButton, Menu, TextInput } from '@mantine/core';
import { useDebouncedCallback } from '@mantine/hooks';
import { IconPlus, IconSearch } from '@tabler/icons-react';
import { memo, type RefObject, useState } from 'react';
import type { FacetCount, KindDetail } from '@/bridge/api.gen';
import { type Catalogue, fieldLabel, labelFromKey } from '@/lib/i18n';
import { isFiltered, type RecordQuery, withFilter } from '@/lib/recordQuery';
import { useText } from '@/state/language';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { DropdownMenu } from '@/ui/dropdowns';
import { describeEncodedText } from '../fields/encodedText';
import { DateFilter } from './DateFilter';
import { FacetFilter } from './FacetFilter';
import { NumberRangeFilter } from './NumberRangeFilter';
import { RefFilter } from './RefFilter';
import classes from './records.module.css';

/** The filters that are always shown if the kind has them. */
const defaultFilters: readonly string[] = ['status', 'stage', 'priority', 'roles', 'team', 'assignee', 'owner'];
/** The facets that the built-in views use, which are not offered as filters. */
const viewFacets: readonly string[] = ['phase', 'mark'];
/** Filters whose labels come from the configuration and are translated, like those of every choice field. */
const translatedFilters: readonly string[] = ['status', 'stage', 'priority', 'kind', 'category'];

/** Returns the translated label of a filter, which is a field or a built-in property such as the creation time. */
export function filterName(t: Catalogue, kind: KindDetail | undefined, field: string): string {
  const builtInLabels: Record<string, string> = {
    kind: t.tickets.kind,
    due: t.tickets.due,
    createdAt: t.tickets.created,
    changedAt: t.tickets.changed,
    import: t.importExport.importTitle,
    major: t.majorIncidents.one, // requests share this filter with incidents, but lack the field
  };
  if (builtInLabels[field] !== undefined) return builtInLabels[field];
  return fieldLabel(t, kind?.fields.find((definition) => definition.name === field)?.label ?? labelFromKey(t, field));
}

/** Returns the name of a kind's workflow state field. */
export const stateField = (kind: KindDetail | undefined): string | undefined =>
  kind?.fields.find((field) => field.rule === 'state')?.name;

/** Returns the values that a field's filter offers and how they are labelled. The server does not label those of a checkbox field. */
function facetOptions(t: Catalogue, kind: KindDetail | undefined, field: string, facets: readonly FacetCount[]) {
  const definition = kind?.fields.find(({ name }) => name === field);
  if (definition?.type === 'flag' || field === 'major') {
    const choices = [
      { key: 'yes', label: t.common.yes },
      { key: 'no', label: t.common.no },
    ];
    const labelled = facets.map((facet) => ({ ...facet, ...choices.find(({ key }) => key === facet.key) }));
    return { translateLabels: false, facets: labelled, choices };
  }
  return {
    translateLabels: translatedFilters.includes(field) || definition?.type === 'choice',
    facets: facets.map((facet) => ({ ...facet, label: describeEncodedText(t, undefined, field, facet.label) })),
    isReference: definition?.type === 'ref',
    choices: (field === 'status' ? kind?.states : definition?.choices) ?? [],
  };
}

interface FilterBarProps {
  query: RecordQuery;
  /** the available values of each field */
  facets: Record<string, FacetCount[]>;
  kind: KindDetail | undefined;
  onChange: (query: RecordQuery) => void;
  searchBox: RefObject<HTMLInputElement | null>;
  /** whether the list has records of several kinds */
  mixed: boolean;
  /** shows a segmented control for the states */
  byState: boolean;
  /** the filters that are always shown, replacing the defaults */
  pinnedFilters?: readonly string[] | undefined;
}

/** The search box and filters above a list. Memoised so that it only renders when they change. */
export const FilterBar = memo(function FilterBar(props: FilterBarProps) {
  const { query, facets, kind, onChange, searchBox, mixed, byState, pinnedFilters = defaultFilters } = props;
  const t = useText();
  const [added, setAdded] = useState<string | null>(null);
  const dates = kind?.dates ?? [];
  const numberFields = kind?.figures ?? [];
  // Reference fields with too many values for facets, such as the requester.
  const refFields = (kind?.fields ?? []).filter(
    (definition) =>
      definition.type === 'ref' &&
      definition.target !== undefined &&
      kind?.filters.includes(definition.name) === true &&
      facets[definition.name] === undefined,
  );
  const offered = [
    ...refFields.map((definition) => definition.name),
    ...Object.keys(facets).filter((field) => !viewFacets.includes(field) && (mixed || field !== 'kind')),
    ...dates,
    ...numberFields,
  ];
  const state = byState ? stateField(kind) : undefined;
  const oneState = state !== undefined && (query.filters[state]?.length ?? 0) < 2;
  const always = pinnedFilters.filter((field) => offered.includes(field) && !(oneState && field === state));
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
        inputRef={searchBox}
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
            ...(kind?.states ?? []).map(({ key, label }) => ({ value: key, label: t.term(label) })),
          ]}
        />
      )}
      {shown.map((field) => {
        const common = { label: filterName(t, kind, field), open: field === added };
        const chosen = query.filters[field] ?? [];
        const choose = (values: string[]) => {
          onChange(withFilter(query, field, values));
        };
        const refers = refFields.find((definition) => definition.name === field);
        if (refers !== undefined)
          return <RefFilter key={field} {...common} target={refers.target ?? ''} chosen={chosen} onChange={choose} />;
        const range = { span: chosen[0] ?? '', onChange: (span: string) => choose(span === '' ? [] : [span]) };
        if (numberFields.includes(field)) return <NumberRangeFilter key={field} {...common} {...range} />;
        if (dates.includes(field)) return <DateFilter key={field} {...common} {...range} />;
        const options = facetOptions(t, kind, field, facets[field] ?? []);
        return <FacetFilter key={field} {...common} {...options} chosen={chosen} onChange={choose} />;
      })}
      {hidden.length > 0 && (
        <DropdownMenu
          position="bottom-start"
          button={
            <Button
              variant="subtle"
              color="gray"
              size="compact-sm"
              leftSection={<IconPlus size={14} stroke={1.5} aria-hidden />}
            >
              {t.common.addFilter}
            </Button>
          }
        >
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
        </DropdownMenu>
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

/** The list's debounced search box. Enter and Escape move the focus to the table. */
function TextFilter({
  value,
  onChange,
  inputRef,
}: {
  value: string;
  onChange: (q: string) => void;
  inputRef: RefObject<HTMLInputElement | null>;
}) {
  const t = useText();
  // While the user types, the text runs ahead of the debounced filter.
  const [typed, setTyped] = useState<string | null>(null);
  const shown = typed ?? value;
  const notifyChange = useDebouncedCallback(onChange, typingMs);
  const type = (text: string) => {
    setTyped(text);
    notifyChange(text.trim());
  };
  return (
    <TextInput
      ref={inputRef}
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
              inputRef.current?.focus();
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
