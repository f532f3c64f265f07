import type { FieldMeta, KindDetail } from '@/bridge/api.gen';

export interface FormFields {
  /** asked for at once, in this order */
  first: string[];
  /** asked for on wish */
  more: string[];
  required: string[];
}

/** Forms with so few fields show all of them. */
const fewMax = 8;

/** How the names of an organisation's own fields begin. */
const ownPrefix = 'own_';

/** What follows from others, or what the page has its own ways for. */
function isAsked(field: FieldMeta): boolean {
  const own = ['entry', 'link'].includes(field.type) || ['number', 'list', 'state', 'counter'].includes(field.rule);
  return !own && !field.readOnly && !field.name.endsWith('_reason');
}

/**
 * Tells the fields that matter from the first day: what a record needs, what the organisation added itself, what lists are filtered by, choices that no later
 * step asks for, and what is asked for because of a choice.
 */
export function mattering(kind: KindDetail): (field: FieldMeta) => boolean {
  const later = new Set(kind.states.flatMap((state) => state.steps.flatMap((step) => step.required)));
  return (field) =>
    field.required ||
    field.name.startsWith(ownPrefix) ||
    kind.asked.includes(field.name) ||
    (kind.filters.includes(field.name) && field.aside !== true) ||
    (field.shownWhen ?? []).length > 0 ||
    (field.type === 'choice' && !later.has(field.name));
}

/** What a new record of a kind is asked for: what it needs, what it is about, and what lists sort it by. What later steps ask for can wait. */
export function formFields(kind: KindDetail): FormFields {
  const fields = kind.fields.filter(isAsked);
  const about = fields.find((field) => field.type === 'markdown');
  const matters = mattering(kind);
  const first = fields.length <= fewMax ? fields : fields.filter((field) => field === about || matters(field));
  const title = fields.filter((field) => field.name === kind.title);
  const rest = first.filter((field) => field !== about && field.name !== kind.title);
  return {
    first: [...title, ...(about === undefined ? [] : [about]), ...rest].map((field) => field.name),
    more: fields.filter((field) => !first.includes(field)).map((field) => field.name),
    required: fields.filter((field) => field.required || kind.asked.includes(field.name)).map((field) => field.name),
  };
}
