import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { queries } from '@/bridge/queries';
import { readStored, writeStored } from '@/lib/storage';
import { useHiddenModules } from '@/state/modules';

/** The first screens of those who do not work on tickets, each with a permission that marks its role. */
const otherStartPages = [
  ['budget.edit', 'finance', '/figures/money'],
  ['audit.edit', 'governance', '/governance/audits'],
  ['personal_data.search', 'governance', '/governance/privacy'],
] as const;

/** Returns the screen that somebody with the permissions in `may` begins with. */
export function startPageOf(may: Readonly<Record<string, boolean>>, hiddenModules: readonly string[]): string {
  if (may['ticket.edit'] !== false) return '/my-work';
  const own = otherStartPages.find(
    ([permission, module]) => may[permission] === true && !hiddenModules.includes(module),
  );
  return own?.[2] ?? '/my-work';
}

const storageKey = 'start-page';

/** Returns the start page that suited the user last time, so that a start need not wait for their permissions. */
export const rememberedStartPage = (): string => readStored(storageKey) ?? '/my-work';

/** Keeps `rememberedStartPage` up to date. */
export function useRememberStartPage(): void {
  const may = useQuery(queries.me()).data?.may;
  const { keys } = useHiddenModules();
  useEffect(() => {
    if (may !== undefined) writeStored(storageKey, startPageOf(may, keys));
  }, [may, keys]);
}
