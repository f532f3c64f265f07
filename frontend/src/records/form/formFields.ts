import type { FieldMeta, KindDetail } from '@/bridge/api.gen';
import { restrictionField } from '../restriction/restriction';

export interface FormFields {
  /** shown initially, in order */
  first: string[];
  /** shown when the form is expanded */
  more: string[];
  required: string[];
}

/** A form with at most this many fields shows all of them. */
const shortFormMaxFields = 8;

export const isCustomField = ({ name }: { name: string }): boolean => name.startsWith('own_');

/**
 * Reports whether a field belongs in the creation form. Read-only fields, the reasons and the hold date that a
 * transition asks for, and fields with their own controls (entries, links, lists, counters, the record number, the
 * state and the restriction) do not.
 */
function isFormField(field: FieldMeta): boolean {
  const hasOwnControl =
    ['entry', 'link'].includes(field.type) ||
    ['number', 'list', 'state', 'counter'].includes(field.rule) ||
    field.name === restrictionField;
  const isSetByTransition = field.name.endsWith('_reason') || field.name === 'held_until';
  return !hasOwnControl && !field.readOnly && !isSetByTransition;
}

/**
 * Returns a predicate for a kind's key fields: those that are required or that a new record needs, custom and
 * conditional fields, filterable fields that are not marked as secondary, and choices that no transition requires.
 */
export function keyFieldPredicate(kind: KindDetail): (field: FieldMeta) => boolean {
  const later = new Set(kind.states.flatMap((state) => state.steps.flatMap((step) => step.required)));
  return (field) =>
    field.required ||
    isCustomField(field) ||
    kind.asked.includes(field.name) ||
    (kind.filters.includes(field.name) && field.aside !== true) ||
    (field.shownWhen ?? []).length > 0 ||
    (field.type === 'choice' && !later.has(field.name));
}

/**
 * Splits a kind's fields for the creation form and names the required ones. The title, description and key fields come
 * first and all others are collapsed, unless the form has at most eight fields, in which case it shows them all.
 */
export function formFields(kind: KindDetail): FormFields {
  const fields = kind.fields.filter(isFormField);
  const description = fields.find((field) => field.type === 'markdown');
  const isKeyField = keyFieldPredicate(kind);
  const first =
    fields.length <= shortFormMaxFields ? fields : fields.filter((field) => field === description || isKeyField(field));
  const title = fields.filter((field) => field.name === kind.title);
  const rest = first.filter((field) => field !== description && field.name !== kind.title);
  return {
    first: [...title, ...(description === undefined ? [] : [description]), ...rest].map((field) => field.name),
    more: fields.filter((field) => !first.includes(field)).map((field) => field.name),
    required: fields.filter((field) => field.required || kind.asked.includes(field.name)).map((field) => field.name),
  };
}
