import { useQuery } from '@tanstack/react-query';
import type { KindDetail } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import {
  isUnmodifiedQuery,
  isSameQuery,
  noView,
  type RecordQuery,
  type ListDefaults,
  resetQuery,
  standardListDefaults,
} from '@/lib/recordQuery';
import { useText } from '@/state/language';
import { type SavedView, useSavedViews } from '@/state/savedViews';
import { Page } from '@/ui/page';
import { LoadingLines } from '@/ui/states';
import { setSiteFocus, useSiteFocus } from '@/state/siteFocus';
import type { ListDefinition } from './listDefinition';
import { RecordBoard } from './RecordBoard';
import { RecordCalendar } from './RecordCalendar';
import { RecordCards } from './RecordCards';
import type { ListLayoutProps } from './RecordsFrame';
import { RecordTable } from './RecordTable';

export interface RecordsScreenProps {
  title: string;
  listing: ListDefinition;
  query: RecordQuery;
  onQuery: (query: RecordQuery) => void;
  /** opens the creation form; if omitted, the list has no create button */
  create?: () => void;
}

/** Returns the default saved view. A personal view takes precedence over a team view, and that over a site view. */
function findDefaultView(views: readonly SavedView[]): SavedView | undefined {
  const defaults = views.filter((view) => view.usual);
  return (
    defaults.find((view) => view.for === 'person') ??
    defaults.find((view) => view.for === 'team') ??
    defaults.find((view) => view.for === 'site')
  );
}

/** Returns a copy of a query without the sort and grouping fields that the kind no longer has, together with their names. */
export function dropUnknownFields(
  query: RecordQuery,
  kind: KindDetail | undefined,
  start: ListDefaults = standardListDefaults,
): { query: RecordQuery; unknownFields: string[] } {
  if (kind === undefined) return { query, unknownFields: [] };
  const known = { ...query };
  const gone: string[] = [];
  const sort = query.sort.replace('-', '');
  if (!kind.sorts.includes(sort)) {
    gone.push(sort);
    known.sort = start.sort;
  }
  if (query.group !== undefined && !kind.filters.includes(query.group)) {
    gone.push(query.group);
    delete known.group;
  }
  if (query.by !== undefined && !(query.as === 'calendar' ? (kind.dates ?? []) : kind.filters).includes(query.by)) {
    gone.push(query.by);
    delete known.by;
  }
  return { query: known, unknownFields: gone };
}

/**
 * Lists this device's records of the given kinds as a table, board, calendar or cards, according to the query in the URL. An unmodified
 * query is replaced by the saved view that it names, or by the default view. Unknown fields are dropped from the query.
 */
export function RecordsScreen({ title, listing, query: urlQuery, onQuery, ...others }: RecordsScreenProps) {
  const t = useText();
  const kind = useQuery(queries.kinds()).data?.find((one) => one.name === listing.kinds[0]);
  const saved = useSavedViews();
  const focus = useSiteFocus();
  const { start = standardListDefaults } = listing;
  const unmodified = isUnmodifiedQuery(urlQuery, start);
  if (saved === undefined && unmodified)
    return (
      <Page title={title} bare>
        <LoadingLines count={10} />
      </Page>
    );

  const views = (saved ?? []).filter((view) => view.kinds.join() === listing.kinds.join());
  const defaultView = findDefaultView(views);
  const view =
    urlQuery.saved === undefined
      ? unmodified
        ? defaultView
        : undefined
      : views.find((one) => one.id === urlQuery.saved);
  const wanted: RecordQuery =
    view === undefined || !unmodified
      ? urlQuery
      : {
          ...view.query,
          ...(urlQuery.at === undefined ? {} : { at: urlQuery.at }),
          ...(urlQuery.span === undefined ? {} : { span: urlQuery.span }),
        };
  const { query: own, unknownFields } = dropUnknownFields(wanted, kind, start);
  const followsSwitcher = focus !== '' && kind?.shared !== true && own.filters['site'] === undefined;
  const query = followsSwitcher ? { ...own, filters: { ...own.filters, site: [focus] } } : own;
  // The switcher's site shows as a filter, but stays out of the URL. Removing that filter resets the switcher.
  const withoutFocus = (next: RecordQuery): RecordQuery => {
    const { site, ...filters } = next.filters;
    if (followsSwitcher && site === undefined) setSiteFocus('');
    return followsSwitcher && site?.join() === focus ? { ...next, filters } : next;
  };
  // If a saved view is unmodified, the URL holds only its ID. Clearing everything leaves the view.
  const change = (next: RecordQuery) => {
    const savedView = views.find((one) => one.id === next.saved);
    if (savedView !== undefined && isSameQuery(next, savedView.query))
      onQuery({ ...resetQuery(next, start), saved: savedView.id });
    else if (isUnmodifiedQuery(next, start) && (savedView !== undefined || defaultView !== undefined))
      onQuery({ ...resetQuery(next, start), saved: noView });
    else onQuery(next);
  };
  const shown: ListLayoutProps = {
    title,
    listing,
    start,
    kind,
    labels: { ...t.records, ...listing.labels?.(t) },
    ...others,
    query,
    onQuery: (next) => {
      change(withoutFocus(next));
    },
    onView: onQuery,
    views,
    view,
    unknownFields,
  };
  if (query.as === 'board') return <RecordBoard {...shown} />;
  if (query.as === 'calendar') return <RecordCalendar {...shown} />;
  if (query.as === 'cards' && listing.card !== undefined) return <RecordCards {...shown} card={listing.card} />;
  return <RecordTable {...shown} />;
}
