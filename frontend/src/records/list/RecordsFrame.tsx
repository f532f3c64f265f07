import { Button } from '@mantine/core';
import { IconPlus } from '@tabler/icons-react';
import type { ReactNode, RefObject } from 'react';
import type { FacetCount, KindDetail, SiteName } from '@/bridge/api.gen';
import { formatLocale } from '@/lib/i18n';
import type { RecordQuery, ListDefaults } from '@/lib/recordQuery';
import { useLanguage, useText } from '@/state/language';
import { useMissingSitesWarning } from '@/state/missingSites';
import type { SavedView } from '@/state/savedViews';
import { useShortcuts } from '@/state/shortcuts';
import { Page } from '@/ui/page';
import { FindDuplicatesButton } from '../merge/FindDuplicatesButton';
import { CreateReportButton } from './CreateReportButton';
import { FilterBar, filterName, stateField } from './FilterBar';
import type { ListDefinition, ListLabels } from './listDefinition';
import { listReport } from './listReport';
import classes from './records.module.css';
import { LayoutSwitch } from './LayoutSwitch';
import { Views } from './Views';

/** The props that all list layouts share. */
export interface ListLayoutProps {
  title: string;
  listing: ListDefinition;
  /** the list's initial view */
  start: ListDefaults;
  /** the server's definition of the kind; undefined while loading */
  kind: KindDetail | undefined;
  labels: ListLabels;
  query: RecordQuery;
  onQuery: (query: RecordQuery) => void;
  /** switches to a saved view */
  onView: (query: RecordQuery) => void;
  create?: () => void;
  views: readonly SavedView[];
  view: SavedView | undefined;
  /** fields in the query that no longer exist */
  unknownFields: readonly string[];
}

interface FrameProps extends ListLayoutProps {
  total: number | undefined;
  facets: Record<string, FacetCount[]>;
  /** filters that the server ignored because they are no longer valid */
  ignoredFilters: readonly string[];
  missingSites: readonly SiteName[] | null | undefined;
  columns?: readonly string[];
  actions?: ReactNode;
  searchBox: RefObject<HTMLInputElement | null>;
  children: ReactNode;
}

/**
 * The page that all list layouts share: title and count, view menu, layout switch, create button and filter bar. It also names any filters
 * that were ignored and any sites that are missing, and makes "/" focus the search box.
 */
export function RecordsFrame(props: FrameProps) {
  const { title, listing, kind, labels, query, onQuery, create, total, facets, searchBox } = props;
  const t = useText();
  const language = useLanguage();
  const missingSites = useMissingSitesWarning(props.missingSites);
  useShortcuts([
    {
      keys: '/',
      label: t.shortcuts.search,
      group: 'list',
      run: () => {
        searchBox.current?.focus();
      },
    },
  ]);
  const nameOf = (filter: string) => {
    const [field = '', ...value] = filter.split(':');
    return `${filterName(t, kind, field)}${value.length === 0 ? '' : ` ${value.join(':')}`}`;
  };
  const { listActions: Beside, listHeader: Head } = listing;
  const Above = listing.viewHeaders?.[query.view ?? ''];
  const leftOut = [...new Set([...props.unknownFields, ...props.ignoredFilters])].map(nameOf);
  const report = kind && listReport(listing.kinds, query, stateField(kind));
  return (
    <Page
      title={title}
      bare
      count={total?.toLocaleString(formatLocale(language))}
      tools={
        <Views
          kinds={listing.kinds}
          kind={kind}
          start={props.start}
          query={query}
          onQuery={onQuery}
          onView={props.onView}
          views={props.views}
          currentView={props.view}
          columns={props.columns ?? query.columns ?? []}
        />
      }
      actions={
        <>
          {Beside !== undefined && <Beside view={query.view} />}
          <LayoutSwitch kind={kind} cards={listing.card !== undefined} query={query} onQuery={onQuery} />
          {report !== undefined && total !== 0 && <CreateReportButton question={report} />}
          {kind?.traits.includes('mergeable') === true && kind.may.edit && <FindDuplicatesButton kind={kind.name} />}
          {props.actions}
          {create !== undefined && (
            <Button leftSection={<IconPlus size={14} stroke={1.5} aria-hidden />} variant="default" onClick={create}>
              {labels.newOne}
            </Button>
          )}
        </>
      }
    >
      {Head !== undefined && <Head />}
      <FilterBar
        query={query}
        facets={facets}
        kind={kind}
        onChange={onQuery}
        searchBox={searchBox}
        mixed={listing.kinds.length > 1}
        byState={listing.byState === true}
        pinnedFilters={listing.filters}
      />
      {leftOut.length > 0 && (
        <div className={classes.leftOut} role="status">
          {t.records.leftOut({ names: leftOut.join(', ') })}
        </div>
      )}
      {missingSites !== undefined && <div className={classes.missingSites}>{missingSites}</div>}
      {Above !== undefined && <Above />}
      {props.children}
    </Page>
  );
}
