// These rules repeat those of the desktop's stock-take (stocktakeTally in Go) for display, because a scan needs its answer offline.
import type { PhoneAssetList, PhoneListedAsset, PhoneStocktake } from '@/bridge/api.gen';
import type { Action, ActionInput } from '../../outbox';

export const stockActions = ['stocktake-start', 'stocktake-scan', 'stocktake-code', 'transition'] as const;
export type StockAction = Action<(typeof stockActions)[number]>;

const maxRoundGapMs = 7 * 24 * 3_600_000;

const normalise = (location: string) => location.trim().replace(/\s+/g, ' ').toLowerCase();

/** "Building 1, room 14" is within "Building 1", but "Building 12" is not. */
function isWithin(location: string | undefined, place: string): boolean {
  const [inner, outer] = [normalise(location ?? ''), normalise(place)];
  return outer !== '' && inner.startsWith(outer) && !/^[\p{L}\p{Nd}]/u.test(inner.slice(outer.length));
}

export const findByRound = (stocktakes: readonly PhoneStocktake[], round: string): PhoneStocktake | undefined =>
  stocktakes.find(({ rounds }) => rounds.some(({ id }) => id === round));

/** Returns the stock-takes as they will be once the unsent actions have arrived. */
export function withUnsent(downloaded: readonly PhoneStocktake[], unsent: readonly StockAction[]): PhoneStocktake[] {
  const stocktakes = structuredClone([...downloaded]);
  for (const { name, record, input, at } of unsent) {
    const stocktake = findByRound(stocktakes, name === 'stocktake-scan' ? input.round : record);
    if (stocktake === undefined) {
      if (name === 'stocktake-start') addRound(stocktakes, record, input, at);
    } else if (name === 'stocktake-scan') {
      applyScan(stocktake, record, input);
    } else if (name === 'stocktake-code') {
      stocktake.unknown = stocktake.unknown.filter(({ code }) => code !== input.code);
      if (input.misread !== true) stocktake.unknown.push({ code: input.code, round: record, by: '' });
    } else if (name === 'transition') {
      for (const round of stocktake.rounds) if (round.id === record) round.open = input.to !== 'finished';
    }
  }
  return stocktakes;
}

/** Adds an asset to a round, or takes it out again. It stays found if another round has it too. */
function applyScan(stocktake: PhoneStocktake, asset: string, scan: ActionInput<'stocktake-scan'>): void {
  const updated = (ids: string[], isSeen: boolean) => ids.filter((id) => id !== asset).concat(isSeen ? asset : []);
  for (const round of stocktake.rounds)
    if (round.id === scan.round) round.seen = updated(round.seen ?? [], scan.undo !== true);
  const isFound = stocktake.rounds.some(({ seen }) => seen?.includes(asset));
  stocktake.seen = updated(stocktake.seen, isFound);
}

/** Adds the person's round to a recent stock-take of the same location, or else as a new one. */
function addRound(stocktakes: PhoneStocktake[], id: string, { place, site }: Place, begun: string): void {
  const round = { id, begun, open: true, mine: true };
  const joined = stocktakes.find(
    (other) =>
      isSameSite(other.site, site) &&
      normalise(other.place) === normalise(place) &&
      other.rounds.some((earlier) => Date.parse(begun) - Date.parse(earlier.begun) <= maxRoundGapMs),
  );
  if (joined === undefined) stocktakes.unshift({ place, site, rounds: [round], seen: [], unknown: [] });
  else joined.rounds.push(round);
}

export type MoveAction = Action<'asset-location' | 'stocktake-scan'>;

/** Returns the locations that unsent actions give to assets, by id. Undoing a scan reverses the move to its stock-take, sent or not. */
export function unsentLocations(
  stocktakes: readonly PhoneStocktake[],
  unsent: readonly MoveAction[],
): Map<string, string> {
  const moves = stocktakes.flatMap(({ place, rounds }) =>
    rounds.flatMap(({ movedFrom = {} }) =>
      Object.entries(movedFrom).map(([id, from]) => [id, { from, to: place }] as const),
    ),
  );
  const reversible = new Map(moves);
  const locations = new Map<string, string>();
  for (const { name, record, input } of unsent) {
    const move = reversible.get(record);
    if (name === 'asset-location') {
      locations.set(record, input.to);
      reversible.set(record, input);
    } else if (
      move !== undefined &&
      normalise(move.to) === normalise(findByRound(stocktakes, input.round)?.place ?? '')
    ) {
      if (input.undo === true) locations.set(record, move.from);
      reversible.delete(record); // a move that precedes a scan is not undone with it
    }
  }
  return locations;
}

/** Where a stock-take counts. Data from a node of 0.4 has no sites. */
export type Place = Pick<PhoneStocktake, 'place' | 'site'>;

const isSameSite = (a?: string, b?: string) => a === undefined || b === undefined || a === b;

/** Reports whether an asset is recorded at a place, or at a location below it. */
const belongsAt = (asset: PhoneListedAsset, { place, site }: Place) =>
  isSameSite(asset.site, site) && [asset.location, ...(asset.around ?? [])].some((name) => isWithin(name, place));

/** Classifies an asset that was seen at a place. */
export function outcomeOf(asset: PhoneListedAsset, where: Place, { statuses }: PhoneAssetList) {
  if (statuses[asset.status]?.phase === 'closed') return 'retired';
  return belongsAt(asset, where) ? 'found' : 'elsewhere';
}

export type Finding = 'found' | 'elsewhere' | 'retired' | 'missing' | 'onLoan';

/** Compares a stock-take with the assets. Neither an asset on loan nor a duplicate record of a scanned tag is missing. */
export function tally({ seen, ...where }: PhoneStocktake, list: PhoneAssetList) {
  const findings: Record<Finding, PhoneListedAsset[]> = {
    found: [],
    elsewhere: [],
    retired: [],
    missing: [],
    onLoan: [],
  };
  const seenIds = new Set(seen);
  const seenTags = new Set(list.assets.filter(({ id }) => seenIds.has(id)).map(({ tag }) => tag?.toLowerCase()));
  const isExpected = (asset: PhoneListedAsset) =>
    list.statuses[asset.status]?.phase === 'open' && asset.status !== 'ordered' && belongsAt(asset, where);
  for (const asset of list.assets) {
    if (seenIds.has(asset.id)) findings[outcomeOf(asset, where, list)].push(asset);
    else if (isExpected(asset) && !seenTags.has(asset.tag?.toLowerCase() ?? ''))
      findings[asset.lent === true ? 'onLoan' : 'missing'].push(asset);
  }
  const confirmed = findings.found.filter(isExpected).length;
  return { findings, progress: { seen: confirmed, total: confirmed + findings.missing.length } };
}
