import { useTimeout } from '@mantine/hooks';
import { useMemo, useState } from 'react';
import type { Row } from '@/bridge/api.gen';
import type { PagedRows } from '@/state/pages';

/** A pointer that has not moved for this long is parked, and must not keep new tickets from appearing. */
export const holdMs = 10_000;

type Rows<R extends Row> = Pick<PagedRows<R>, 'rowAt' | 'firstRows' | 'groups' | 'total'>;

/**
 * Keeps rows in their places from `hold` until `release` or for `holdMs`, so that a click opens the row that the user aimed at. The rows
 * of the first page still show new values. A list that gets shorter is not held, because a row may have become restricted or erased.
 */
export function useSteadyRows<R extends Row>(list: string, live: Rows<R>) {
  const [held, setHeld] = useState<(Rows<R> & { list: string }) | null>(null);
  const release = () => {
    setHeld(null);
  };
  const timeout = useTimeout(release, holdMs);
  if (held !== null && (held.list !== list || (live.total ?? 0) < (held.total ?? 0))) release();
  const { rowAt: liveRowAt, firstRows } = live;
  const rowAt = useMemo(() => {
    if (held === null || held.rowAt === liveRowAt) return liveRowAt;
    const current = new Map(firstRows.map((row) => [row.id, row]));
    return (index: number) => {
      const row = held.rowAt(index);
      return row === undefined ? liveRowAt(index) : (current.get(row.id) ?? row);
    };
  }, [held, liveRowAt, firstRows]);
  const hold = () => {
    if (held === null) setHeld({ ...live, list });
    timeout.clear();
    timeout.start();
  };
  const { groups, total = 0 } = held ?? live;
  return { rowAt, groups, total, hold, release };
}
