import type { FieldValue, FieldView, RecordView } from '@/bridge/api.gen';
import type { FieldRule, Mutation, Seen } from '@/bridge/types';

/** The state of a field when editing began. */
export interface Baseline {
  value: FieldValue;
  seen: Seen;
}

const asText = (value: FieldValue): string => (typeof value === 'string' ? value : '');
/** Converts a value to text without formatting it for a locale; '' for an empty field. */
export function rawText(value: FieldValue | undefined): string {
  if (value === null || value === undefined) return '';
  if (Array.isArray(value)) return value.map(rawText).join();
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

const itemsOf = (value: FieldValue) => (Array.isArray(value) ? value : []);

/** The members of a set of ids or keys; empty for any other value. */
export const asList = (value: FieldValue): string[] => itemsOf(value).filter((item) => typeof item === 'string');

/** Compares field values. Sets are compared in any order, and null equals empty text or an empty set. */
export function sameValue(a: FieldValue, b: FieldValue): boolean {
  if (Array.isArray(a) || Array.isArray(b)) {
    const [left, right] = [[...itemsOf(a)].sort(), [...itemsOf(b)].sort()];
    return left.length === right.length && left.every((item, i) => item === right[i]);
  }
  return (a ?? '') === (b ?? '');
}

/**
 * Returns the mutations that change a field from `before`, its state when editing began, to `next`. There are none if the values are equal,
 * or for a list or record number field.
 */
export function mutationsFor(field: { name: string; rule: FieldRule }, before: Baseline, next: FieldValue): Mutation[] {
  if (sameValue(before.value, next)) return [];
  switch (field.rule) {
    case 'text':
      return [{ op: 'text', field: field.name, value: asText(next), base: asText(before.value), seen: before.seen }];
    case 'set': {
      const had = new Set(asList(before.value));
      const has = new Set(asList(next));
      return [
        ...[...has]
          .filter((item) => !had.has(item))
          .map((value): Mutation => ({ op: 'add', field: field.name, value })),
        ...[...had]
          .filter((item) => !has.has(item))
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

/** Returns the edit ids of all of a field's values. A mutation must have seen them all to resolve a conflict. */
export function seenOfAll(field: Pick<FieldView, 'seen' | 'conflicts'>): Seen {
  return [...new Set([...field.seen, ...field.conflicts.map((conflict) => conflict.edit)])];
}

/** Returns the mutation that resolves a field's conflict in favour of `value`. */
export function resolveConflict(
  field: { name: string; rule: FieldRule; value: FieldValue },
  seen: Seen,
  value: FieldValue,
): Mutation {
  if (field.rule === 'text')
    return { op: 'text', field: field.name, value: asText(value), base: asText(field.value), seen };
  return { op: 'set', field: field.name, value, seen };
}

/**
 * Returns the mutation that reverses another, based on the field's current state; null when there is no simple inverse.
 */
export function inverseOf(mutation: Mutation, before: Baseline, now: FieldView): Mutation | null {
  switch (mutation.op) {
    case 'set':
    case 'claim':
      return { op: 'set', field: mutation.field, value: before.value, seen: now.seen };
    case 'text':
      return {
        op: 'text',
        field: mutation.field,
        value: asText(before.value),
        base: asText(now.value),
        seen: now.seen,
      };
    case 'add':
      return { op: 'remove', field: mutation.field, value: mutation.value, seen: now.seen };
    case 'remove':
      return { op: 'add', field: mutation.field, value: mutation.value };
    case 'count':
      return { op: 'count', field: mutation.field, delta: -mutation.delta };
    default:
      return null;
  }
}

/**
 * Returns a copy of the record with the mutations applied and their fields marked as pending, for an optimistic update. `display`, if
 * given, is the text to show for the new value, such as the name of a referenced record.
 */
export function withMutations<R extends RecordView>(
  record: R,
  mutations: readonly Mutation[],
  display: string | undefined,
): R {
  const touched = new Map<string, Mutation[]>();
  for (const mutation of mutations) {
    const name = mutation.op === 'transition' ? 'status' : 'field' in mutation ? mutation.field : null;
    if (name !== null) touched.set(name, [...(touched.get(name) ?? []), mutation]);
  }
  const fields = record.fields.map((field) => {
    const own = touched.get(field.name);
    if (own === undefined) return field;
    const value = own.reduce<FieldValue>(nextValue, field.value);
    const resolvesConflicts = own.some(
      (mutation) => 'seen' in mutation && field.conflicts.every((conflict) => mutation.seen?.includes(conflict.edit)),
    );
    return {
      ...field,
      value,
      pending: true,
      conflicts: resolvesConflicts ? [] : field.conflicts,
      display: display ?? displayText(field, value),
    };
  });
  const title = fields.find((field) => field.name === 'title')?.value;
  return { ...record, fields, title: typeof title === 'string' ? title : record.title, pending: record.pending + 1 };
}

/** Returns a field's value after one mutation, for the optimistic update. */
function nextValue(value: FieldValue, mutation: Mutation): FieldValue {
  switch (mutation.op) {
    case 'set':
    case 'text':
    case 'claim':
      return mutation.value;
    case 'add':
      return [...asList(value).filter((item) => item !== mutation.value), mutation.value];
    case 'remove':
      return asList(value).filter((item) => item !== mutation.value);
    case 'count':
      return Number(value ?? 0) + mutation.delta;
    case 'transition':
      return mutation.to;
    default:
      return value;
  }
}

/** Returns the text to display for an edited field, or undefined if only the program can supply the label. */
function displayText(field: FieldView, value: FieldValue): string | undefined {
  if (sameValue(field.value, value)) return field.display;
  return typeof value === 'string' && (field.type === 'text' || field.type === 'markdown') ? value : undefined;
}
