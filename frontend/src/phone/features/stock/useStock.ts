import { useMemo, useState } from 'react';
import { useLocation } from 'wouter';
import type { PhoneAssetList, PhoneStocktake } from '@/bridge/api.gen';
import { compareNames } from '@/lib/collation';
import { newId } from '@/lib/ids';
import { useDataset } from '../../datasets';
import { enqueue, useUnsent } from '../../outbox';
import { type Place, stockActions, unsentLocations, withUnsent } from './tally';

const noAssets: PhoneAssetList = { assets: [], statuses: {}, total: 0 };

/** Returns the assets by location and name, including the corrections and handovers that are still in the outbox. */
export function useAssets(): PhoneAssetList {
  const list = useDataset('assets') ?? noAssets;
  const sorted = useMemo(
    () =>
      list.assets.toSorted(
        (a, b) => compareNames(a.location ?? '', b.location ?? '') || compareNames(a.title, b.title),
      ),
    [list],
  );
  const moved = unsentLocations(useStocktakes(), useUnsent('asset-location', 'stocktake-scan'));
  const handovers = new Map(useUnsent('hand-over').map(({ input }) => [input.asset, input]));
  return {
    ...list,
    assets: sorted.map((held) => {
      const asset = moved.has(held.id) ? { ...held, location: moved.get(held.id) || undefined, around: [] } : held;
      const { direction, person, signer, until = '' } = handovers.get(asset.id) ?? {};
      if (direction === undefined) return asset;
      return direction === 'out'
        ? { ...asset, status: 'in_use', userId: person, user: signer, lent: until !== '' }
        : { ...asset, status: 'in_stock', userId: undefined, user: undefined, lent: false };
    }),
  };
}

/** Returns the stock-takes, including what is still in the outbox. */
export const useStocktakes = (): PhoneStocktake[] =>
  withUnsent(useDataset('stocktakes')?.stocktakes ?? [], useUnsent(...stockActions));

/** Returns a function that starts the person's round at a location and opens it. */
export function useStartRound(): (where: Place, drafts?: string[]) => Promise<void> {
  const [, navigate] = useLocation();
  const [record] = useState(newId);
  return async ({ place, site }, drafts) => {
    if (
      await enqueue('stocktake-start', {
        record,
        label: (t) => t.stock.startStocktake,
        subject: place,
        input: { place, ...(site && { site }) },
        drafts,
      })
    )
      navigate(`/scan/stocktakes/${record}`, { replace: true });
  };
}
