import type { FieldView, KindDetail } from '@/bridge/api.gen';
import type { Values } from '@/bridge/types';
import { isAskedWith } from '../fields/fieldConditions';
import { mattering } from '../form/formFields';

/** The fields of a record by where they stand on its page. */
export interface GroupedFields {
  /** long texts, for the middle */
  texts: FieldView[];
  /** long texts that nobody has written yet */
  unwritten: FieldView[];
  people: FieldView[];
  facts: FieldView[];
  /** what is empty and matters less */
  more: FieldView[];
}

export function isEmpty({ value }: Pick<FieldView, 'value'>): boolean {
  return value === null || value === '' || value === 0 || (Array.isArray(value) && value.length === 0);
}

/** Who is meant by a reference to one of these is a matter of people. */
const peopleKinds: readonly string[] = ['person', 'team'];

/** What follows from impact and urgency is shown with the reason for it. */
const priorityFields: readonly string[] = ['priority', 'priority_reason'];

/** What the page shows in its own way: the title, the number, the state, and what lists hold. */
function isElsewhere(field: FieldView, kind: KindDetail): boolean {
  if (
    field.name === kind.title ||
    ['entry', 'link'].includes(field.type) ||
    ['number', 'state', 'list'].includes(field.rule)
  )
    return true;
  return kind.traits.includes('prioritised') && priorityFields.includes(field.name);
}

/**
 * Puts the fields into groups, each in the order of the kind's definition. An empty one is shown where it matters.
 */
export function groupFields(
  fields: readonly FieldView[],
  kind: KindDetail,
  shows: readonly string[] = [],
): GroupedFields {
  const matters = mattering(kind);
  const values: Values = Object.fromEntries(fields.map(({ name, value }) => [name, value]));
  const groups: GroupedFields = { texts: [], unwritten: [], people: [], facts: [], more: [] };
  for (const field of fields) {
    const defined = kind.fields.find((one) => one.name === field.name);
    const fixed = field.readOnly === true || defined?.readOnly === true;
    if (isElsewhere(field, kind) || (fixed && isEmpty(field))) continue;
    if (isEmpty(field) && field.conflicts.length === 0 && !isAskedWith(defined?.shownWhen, values)) continue;
    if (field.type === 'markdown') {
      const first = groups.texts.length + groups.unwritten.length === 0;
      (first || !isEmpty(field) || field.conflicts.length > 0 ? groups.texts : groups.unwritten).push(field);
      continue;
    }
    const shown =
      defined !== undefined && (matters(defined) || field.name === 'watchers' || shows.includes(field.name));
    if (isEmpty(field) && !shown && field.conflicts.length === 0) groups.more.push(field);
    else if (field.type === 'ref' && peopleKinds.includes(defined?.target ?? '')) groups.people.push(field);
    else groups.facts.push(field);
  }
  return groups;
}
