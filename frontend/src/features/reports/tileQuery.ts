import type { Tile } from '@/bridge/api.gen';
import { fromSearch, type ReportQuery, toSearch, withoutCell } from '@/bridge/reports';
import { newId } from '@/lib/ids';

export const newDashboardKey = (): string => `own-${newId().slice(-8)}`;

export type Time = Pick<ReportQuery, 'period' | 'from' | 'to'>;

export const hasOwnPeriod = ({ period, from, to }: Tile): boolean => [period, from, to].some(Boolean);

/** Returns the query of a tile on a dashboard that shows `time`. */
export function queryOfTile(tile: Tile, time: Time): ReportQuery {
  const { title: _title, width: _width, ...query } = tile;
  if (hasOwnPeriod(tile)) return query;
  // A period without a start has no previous one.
  const unbounded = (time.from ?? '') === '' && (time.period === 'all' || (time.to ?? '') !== '');
  return { ...query, ...time, ...(unbounded && { compare: false }) };
}

/** Returns the tile for a query. Defaults are left out, which keeps the dashboard's file short. */
export function tileOfQuery(
  query: ReportQuery,
  { title, width, ownPeriod }: { title: string; width: number; ownPeriod: boolean },
): Tile {
  const { period = 'all', from, to, chart, saved: _saved, ...options } = withoutCell(fromSearch(toSearch(query)));
  return {
    ...options,
    ...(ownPeriod && ((from ?? to) === undefined ? { period } : { from, to })),
    ...(chart !== 'auto' && { chart }),
    ...(title.trim() !== '' && { title: title.trim() }),
    ...(width > 1 && { width }),
  };
}
