import type { CountedAsset, Stocktake, UnknownCode } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';

export type Outcome = 'elsewhere' | 'retired' | 'missing';

/** A difference between what a stock-take found and what the asset records say. */
export type Discrepancy =
  | { key: string; outcome: Outcome; asset: CountedAsset }
  | { key: string; outcome: 'unknown'; code: UnknownCode };

const outcomes: readonly Outcome[] = ['elsewhere', 'retired', 'missing'];

/** Returns a stock-take's discrepancies in display order: scanned items first, missing assets last. */
export function listDiscrepancies(stocktake: Stocktake): Discrepancy[] {
  const withOutcome = (outcome: Outcome): Discrepancy[] =>
    stocktake[outcome].assets.map((asset) => ({ key: `${outcome}/${asset.id}`, outcome, asset }));
  const unknown = stocktake.unknown.map((code): Discrepancy => ({
    key: `unknown/${code.code}`,
    outcome: 'unknown',
    code,
  }));
  return [...outcomes.slice(0, 2).flatMap(withOutcome), ...unknown, ...withOutcome('missing')];
}

/** Returns the mutations that move an asset to the location where it was scanned, and put it back in stock if it was retired. */
export function fixMutations(outcome: 'elsewhere' | 'retired', place: string): Mutation[] {
  const setLocation: Mutation = { op: 'set', field: 'location', value: place, seen: [] };
  return outcome === 'elsewhere'
    ? [setLocation]
    : [{ op: 'transition', to: 'in_stock', from: '', with: {} }, setLocation];
}

/** Returns the mutations that retire an asset as lost. */
export function retireAsLost(reason: string): Mutation[] {
  return [{ op: 'transition', to: 'retired', from: '', with: { status_reason: reason } }];
}
