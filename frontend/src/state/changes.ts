import type { FieldValue, FieldView, RecordView } from '@/bridge/api.gen';
import type { FieldRule, Mutation, Seen } from '@/bridge/types';

/** What the author saw in a field when editing began. */
export interface Before {
  value: FieldValue;
  seen: Seen;
}

const asText = (value: FieldValue): string => (typeof value === 'string' ? value : '');
const itemsOf = (value: FieldValue) => (Array.isArray(value) ? value : []);

/** The members of a set of ids or keys; empty for any other value. */
export const asList = (value: FieldValue): string[] => itemsOf(value).filter((one) => typeof one === 'string');

export function sameValue(a: FieldValue, b: FieldValue): boolean {
  if (Array.isArray(a) || Array.isArray(b)) {
    const [left, right] = [[...itemsOf(a)].sort(), [...itemsOf(b)].sort()];
    return left.length === right.length && left.every((one, i) => one === right[i]);
  }
  return (a ?? '') === (b ?? '');
}

/** The changes that bring a field from what its author saw to next; none when nothing differs. */
export function changesOf(field: { name: string; rule: FieldRule }, before: Before, next: FieldValue): Mutation[] {
  if (sameValue(before.value, next)) return [];
  switch (field.rule) {
    case 'text':
      return [{ op: 'text', field: field.name, value: asText(next), base: asText(before.value), seen: before.seen }];
    case 'set': {
      const had = new Set(asList(before.value));
      const has = new Set(asList(next));
      return [
        ...[...has].filter((one) => !had.has(one)).map((value): Mutation => ({ op: 'add', field: field.name, value })),
        ...[...had]
          .filter((one) => !has.has(one))
          .map((value): Mutation => ({ op: 'remove', field: field.name, value, seen: before.seen })),
      ];
    }
    case 'counter':
      return [{ op: 'count', field: field.name, delta: Number(next ?? 0) - Number(before.value ?? 0) }];
    case 'state':
      return [{ op: 'transition', to: asText(next), from: asText(before.value), with: {} }];
    case 'register':
    case 'unique':
      return [{ op: 'set', field: field.name, value: next, seen: before.seen }];
    case 'list':
    case 'number':
      return [];
  }
}

/** The edit ids that settling a field's conflict must have seen: those of all its values. */
export function seenOfAll(field: Pick<FieldView, 'seen' | 'conflicts'>): Seen {
  return [...new Set([...field.seen, ...field.conflicts.map((held) => held.edit)])];
}

/** The change that leaves one value in a field that holds several. */
export function settleChange(
  field: { name: string; rule: FieldRule; value: FieldValue },
  seen: Seen,
  value: FieldValue,
): Mutation {
  if (field.rule === 'text')
    return { op: 'text', field: field.name, value: asText(value), base: asText(field.value), seen };
  return { op: 'set', field: field.name, value, seen };
}

/** The change that takes another one back, made against the field as it is now; null where that is not simple. */
export function inverseOf(change: Mutation, before: Before, now: FieldView): Mutation | null {
  switch (change.op) {
    case 'set':
    case 'claim':
      return { op: 'set', field: change.field, value: before.value, seen: now.seen };
    case 'text':
      return { op: 'text', field: change.field, value: asText(before.value), base: asText(now.value), seen: now.seen };
    case 'add':
      return { op: 'remove', field: change.field, value: change.value, seen: now.seen };
    case 'remove':
      return { op: 'add', field: change.field, value: change.value };
    case 'count':
      return { op: 'count', field: change.field, delta: -change.delta };
    default:
      return null;
  }
}

/** The record as it will look once the changes are stored: painted at once, marked as waiting. */
export function withChanges<R extends RecordView>(
  record: R,
  changes: readonly Mutation[],
  display: string | undefined,
): R {
  const touched = new Map<string, Mutation[]>();
  for (const change of changes) {
    const name = change.op === 'transition' ? 'status' : 'field' in change ? change.field : null;
    if (name !== null) touched.set(name, [...(touched.get(name) ?? []), change]);
  }
  const fields = record.fields.map((field) => {
    const own = touched.get(field.name);
    if (own === undefined) return field;
    const value = own.reduce<FieldValue>(nextValue, field.value);
    const settled = own.some(
      (change) => 'seen' in change && field.conflicts.every((held) => change.seen?.includes(held.edit)),
    );
    return {
      ...field,
      value,
      pending: true,
      conflicts: settled ? [] : field.conflicts,
      display: display ?? shownAs(field, value),
    };
  });
  const title = fields.find((field) => field.name === 'title')?.value;
  return { ...record, fields, title: typeof title === 'string' ? title : record.title, pending: record.pending + 1 };
}

function nextValue(value: FieldValue, change: Mutation): FieldValue {
  switch (change.op) {
    case 'set':
    case 'text':
    case 'claim':
      return change.value;
    case 'add':
      return [...asList(value).filter((one) => one !== change.value), change.value];
    case 'remove':
      return asList(value).filter((one) => one !== change.value);
    case 'count':
      return Number(value ?? 0) + change.delta;
    case 'transition':
      return change.to;
    default:
      return value;
  }
}

function shownAs(field: FieldView, value: FieldValue): string | undefined {
  if (sameValue(field.value, value)) return field.display;
  return typeof value === 'string' && (field.type === 'text' || field.type === 'markdown') ? value : undefined;
}
