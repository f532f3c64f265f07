import type { Ref } from './contract';
import type { LinkedRecord } from './contract.kinds';

/** One person's way through a place. */
export interface Round {
  id: string;
  by: Ref | null;
  begun: string;
  open: boolean;
  seen: number;
}

/** A device in a stock-take. */
export interface CountedAsset extends LinkedRecord {
  tag: string;
  /** where it should be */
  location: string;
  user: string;
  /** who saw it */
  by: string[];
  pending: boolean;
}

export interface CountedAssets {
  total: number;
  assets: CountedAsset[];
}

export interface UnknownCode {
  code: string;
  /** the record that holds it */
  round: string;
  by: string;
}

/** What all rounds at a place found, each device once. */
export interface Stocktake {
  place: string;
  rounds: Round[];
  expected: number;
  found: CountedAssets;
  missing: CountedAssets;
  /** not seen, and on loan */
  lent: CountedAssets;
  elsewhere: CountedAssets;
  retired: CountedAssets;
  unknown: UnknownCode[];
}

/** All rounds that are one stock-take. */
export interface ListedStocktake {
  id: string;
  place: string;
  begun: string;
  open: boolean;
}

export interface Scanned {
  outcome: 'found' | 'elsewhere' | 'retired' | 'unknown';
  /** somebody has seen it before in this stock-take */
  again: boolean;
  code: string;
  asset: CountedAsset | null;
  round: string;
}

/** Something that a store keeps by the piece. */
export interface Supply extends LinkedRecord {
  store: string;
  quantity: number;
  /** 0: nobody said */
  minimum: number;
  /** the minimum is reached: time to order */
  low: boolean;
  pending: boolean;
}

/** Devices that change hands. */
export interface HandOver {
  id: string;
  direction: 'out' | 'back';
  person: string;
  devices: readonly string[];
  /** when a loan is over; left out for good */
  until?: string;
  /** where the devices are from now on */
  location?: string;
}

/** A device that something is wrong with. */
export interface Untidy {
  what: 'duplicate' | 'left' | 'retired' | 'warranty';
  asset: CountedAsset;
  /** the older record of the same device, or the person who left */
  other: LinkedRecord | null;
  /** of a warranty that ended before the purchase */
  bought?: string;
  warranty?: string;
}

export interface UntidyAssets {
  total: number;
  found: Untidy[];
}
