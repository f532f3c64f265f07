import { useQueryClient } from '@tanstack/react-query';
import { createContext, use, useEffect } from 'react';
import type { Row } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { inBrowserSession } from '@/lib/browserSession';
import { expectedScreen } from '@/state/expectedScreen';
import type { ScreenRoute } from '../feature';
import { useKindConfig } from '../kinds';

/** The screens that are rendered ahead, provided by the frame. */
export const PrerenderedScreensContext = createContext<readonly ScreenRoute[]>([]);

/** How long a list must rest before its rows are prefetched, so that scrolling and filtering load nothing. */
const restMs = 300;

/**
 * Loads the pages' data for the visible rows of a list, one at a time, if their screen has `prefetch`. It leaves out restricted records, and
 * does nothing in a browser session, where many people share one node.
 */
export function usePrefetchedRows(kind: string, rows: readonly (Pick<Row, 'id' | 'restrictedTo'> | undefined)[]): void {
  const client = useQueryClient();
  const page = useKindConfig(kind)?.page;
  const prefetch = use(PrerenderedScreensContext).find(({ path }) => path === page)?.prefetch;
  const ids = rows.flatMap((row) => (row === undefined || row.restrictedTo !== undefined ? [] : [row.id])).join();
  useEffect(() => {
    if (prefetch === undefined || ids === '' || inBrowserSession()) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const run = async () => {
      const startedBy = timer;
      for (const id of ids.split(',')) {
        if (timer !== startedBy) return;
        if (client.getQueriesData({ queryKey: keys.record(id) }).length === 0) await prefetch(client, { id });
      }
    };
    const runAfterRest = () => {
      clearTimeout(timer);
      timer = setTimeout(() => void run(), restMs);
    };
    runAfterRest();
    // The screen that the user is about to open comes first.
    const unsubscribe = expectedScreen.subscribe(runAfterRest);
    return () => {
      unsubscribe();
      clearTimeout(timer);
      timer = undefined;
    };
  }, [client, prefetch, ids]);
}
