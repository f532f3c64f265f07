import type { FieldView, SupplyView } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { asList } from '@/state/mutations';

/** Quantities of parts are counted in thousandths, since cable and the like come by the metre. */
export const quantityDecimals = 3;
export const onePiece = 10 ** quantityDecimals;

/** Splits an entry such as "2 × Toner" as `visit.ParsePart` does in the backend. The quantity is in thousandths. */
function parsePart(entry: string): { quantity: number; name: string } {
  const [, amount = '1', name = entry.trim()] = /^(\d{1,9}(?:[.,]\d{1,3})?)\s*[×x*]\s+(.+)$/.exec(entry.trim()) ?? [];
  return { quantity: Math.round(Number(amount.replace(',', '.')) * onePiece), name };
}

/** Returns an entry's number of pieces and those of the `booked` supplies that it may have come from. A free-text entry has none. */
export function bookingOf(entry: string, booked: readonly SupplyView[]): { count: number; sources: SupplyView[] } {
  const [, count, name] = /^(\d+) × (.+)$/.exec(entry) ?? [];
  return { count: Number(count ?? 0), sources: booked.filter(({ title }) => title === name) };
}

/**
 * Returns the mutations that add a free-text part. The field is a set, which would ignore a second identical entry, so the quantity is
 * added to the part's existing entries. Entries that were booked from stock stay apart, so that they can be booked back.
 */
export function addTextPart(
  field: FieldView,
  name: string,
  quantity: number,
  booked: readonly SupplyView[],
): Mutation[] {
  const isBooked = (entry: string) => bookingOf(entry, booked).sources.length > 0;
  const replaced = asList(field.value).filter(
    (entry) => !isBooked(entry) && parsePart(entry).name.toLowerCase() === name.toLowerCase(),
  );
  const total = replaced.reduce((sum, entry) => sum + parsePart(entry).quantity, quantity) / onePiece;
  const entry = `${String(total)} × ${name}`;
  return [
    ...replaced.map((value): Mutation => ({ op: 'remove', field: field.name, value, seen: field.seen })),
    // Fractions that add up to a whole number keep a decimal place, so that they do not pass for a booking.
    { op: 'add', field: field.name, value: isBooked(entry) ? `${total.toFixed(1)} × ${name}` : entry },
  ];
}
