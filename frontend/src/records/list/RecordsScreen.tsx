import { useQuery } from '@tanstack/react-query';
import type { KindDetail } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { isPlain, isSame, noView, type RecordQuery, type Start, untouched, usualStart } from '@/lib/recordQuery';
import { useText } from '@/state/language';
import { type SavedView, useSavedViews } from '@/state/savedViews';
import { Page } from '@/ui/page';
import { LoadingLines } from '@/ui/states';
import type { Listing } from './listDefinition';
import { RecordBoard } from './RecordBoard';
import { RecordCalendar } from './RecordCalendar';
import { RecordCards } from './RecordCards';
import type { ShownRecords } from './RecordsFrame';
import { RecordTable } from './RecordTable';

export interface RecordsScreenProps {
  title: string;
  listing: Listing;
  query: RecordQuery;
  onQuery: (query: RecordQuery) => void;
  /** writes a new one; without it the list offers none */
  create?: () => void;
}

/** The saved view that a list opens with: one's own goes before the team's, and that before the site's. */
function usualOf(views: readonly SavedView[]): SavedView | undefined {
  const usual = views.filter((view) => view.usual);
  return (
    usual.find((view) => view.for === 'person') ??
    usual.find((view) => view.for === 'team') ??
    usual.find((view) => view.for === 'site')
  );
}

/** A query without the fields that its kind does not have any more, and which these are. */
export function withoutGone(
  query: RecordQuery,
  kind: KindDetail | undefined,
  start: Start = usualStart,
): { query: RecordQuery; gone: string[] } {
  if (kind === undefined) return { query, gone: [] };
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
  return { query: known, gone };
}

/** Every record of a kind that this device holds, as a list, on a board or in a calendar, as a saved view wants it or as somebody chose. */
export function RecordsScreen({ title, listing, query: asked, onQuery, ...others }: RecordsScreenProps) {
  const t = useText();
  const kind = useQuery(queries.kinds()).data?.find((one) => one.name === listing.kinds[0]);
  const saved = useSavedViews();
  const { start = usualStart } = listing;
  const plain = isPlain(asked, start);
  if (saved === undefined && plain)
    return (
      <Page title={title} bare>
        <LoadingLines count={10} />
      </Page>
    );

  const views = (saved ?? []).filter((view) => view.kinds.join() === listing.kinds.join());
  const usual = usualOf(views);
  const view = asked.saved === undefined ? (plain ? usual : undefined) : views.find((one) => one.id === asked.saved);
  const wanted: RecordQuery =
    view === undefined || !plain
      ? asked
      : {
          ...view.query,
          ...(asked.at === undefined ? {} : { at: asked.at }),
          ...(asked.span === undefined ? {} : { span: asked.span }),
        };
  const { query, gone } = withoutGone(wanted, kind, start);
  // An address names a saved view alone where nothing in it was changed. Where all of it was cleared, the view is left.
  const change = (next: RecordQuery) => {
    const of = views.find((one) => one.id === next.saved);
    if (of !== undefined && isSame(next, of.query)) onQuery({ ...untouched(next, start), saved: of.id });
    else if (isPlain(next, start) && (of !== undefined || usual !== undefined))
      onQuery({ ...untouched(next, start), saved: noView });
    else onQuery(next);
  };
  const shown: ShownRecords = {
    title,
    listing,
    start,
    kind,
    words: { ...t.records, ...listing.words?.(t) },
    ...others,
    query,
    onQuery: change,
    onView: onQuery,
    views,
    view,
    gone,
  };
  if (query.as === 'board') return <RecordBoard {...shown} />;
  if (query.as === 'calendar') return <RecordCalendar {...shown} />;
  if (query.as === 'cards' && listing.card !== undefined) return <RecordCards {...shown} card={listing.card} />;
  return <RecordTable {...shown} />;
}
