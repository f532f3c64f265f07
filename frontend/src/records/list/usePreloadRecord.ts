import { useDebouncedCallback } from '@mantine/hooks';
import { useRouter } from '@tanstack/react-router';
import type { Row } from '@/bridge/api.gen';
import { useRecordPath } from '../kinds';

/** How long the pointer or the cursor must rest on a row. Rows that it only passes load nothing. */
const restMs = 50;

/** Returns a function that loads the data of a record's page ahead of the click or key that opens it. */
export function usePreloadRecord(): (row: Row | undefined) => void {
  const router = useRouter();
  const pathOf = useRecordPath();
  return useDebouncedCallback((row: Row | undefined) => {
    if (row !== undefined) void router.preloadRoute({ to: pathOf(row) });
  }, restMs);
}
