import type { CountedAsset, Stocktake, UnknownCode } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';

export type Outcome = 'elsewhere' | 'retired' | 'missing';

/** Something that a stock-take found and that is not as it is written down. */
export type Line =
  { key: string; outcome: Outcome; asset: CountedAsset } | { key: string; outcome: 'unknown'; code: UnknownCode };

const outcomes: readonly Outcome[] = ['elsewhere', 'retired', 'missing'];

/** All that is to be put right, in the order of the screen: what somebody holds in their hands first. */
export function linesOf(take: Stocktake): Line[] {
  const of = (outcome: Outcome): Line[] =>
    take[outcome].assets.map((asset) => ({ key: `${outcome}/${asset.id}`, outcome, asset }));
  const unknown = take.unknown.map((code): Line => ({ key: `unknown/${code.code}`, outcome: 'unknown', code }));
  return [...outcomes.slice(0, 2).flatMap(of), ...unknown, ...of('missing')];
}

/** What puts a device right that was seen at a place. */
export function fixOf(outcome: 'elsewhere' | 'retired', place: string): Mutation[] {
  const here: Mutation = { op: 'set', field: 'location', value: place, seen: [] };
  return outcome === 'elsewhere' ? [here] : [{ op: 'transition', to: 'in_stock', from: '', with: {} }, here];
}

/** Retires a device that nobody found. */
export function lostBecause(reason: string): Mutation[] {
  return [{ op: 'transition', to: 'retired', from: '', with: { status_reason: reason } }];
}
