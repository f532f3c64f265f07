import { type Group, groupsOf, keyFor, textOf, withValue } from './formValue';

/** What a field of one's own can hold, as its file names it. */
export const ownTypes = [
  'text',
  'long_text',
  'number',
  'money',
  'date',
  'choice',
  'person',
  'record',
  'yes_no',
] as const;
export type OwnType = (typeof ownTypes)[number];

export const isOwnType = (word: string): word is OwnType => (ownTypes as readonly string[]).includes(word);

/** What belongs to one type alone goes when a field gets another one. */
const only: Readonly<Record<string, readonly OwnType[]>> = {
  choices: ['choice'],
  record: ['record'],
  unit: ['number'],
  unique: ['text', 'number'],
};

export function withType(field: Group, type: OwnType): Group {
  const kept = Object.fromEntries(
    Object.entries(field).filter(([name]) => only[name] === undefined || only[name].includes(type)),
  );
  return { ...withValue(kept, 'type', type) };
}

/** A field under a name. Its key begins with a letter, as keys have to. */
export function freshField(label: string, taken: readonly string[]): Group {
  const worded = /^\p{L}/u.test(label) ? label : `field ${label}`;
  return { key: keyFor(worded.slice(0, 36), taken), label, type: 'text' };
}

/** Choices by what people call them. One that is called otherwise now keeps its key, because records hold that. */
export function choicesCalled(field: Group, labels: readonly string[]): readonly Group[] {
  const before = groupsOf(field, 'choices');
  const keys = before.map((one) => textOf(one, 'key'));
  const made: Group[] = [];
  for (const [i, label] of labels.entries()) {
    const same = before.find((one) => textOf(one, 'label') === label);
    const here = before[i];
    const renamed = labels.length === before.length && here !== undefined && !labels.includes(textOf(here, 'label'));
    if (same !== undefined) made.push(same);
    else if (renamed) made.push({ ...here, label });
    else made.push({ key: keyFor(label, [...keys, ...made.map((one) => textOf(one, 'key'))]), label });
  }
  return made;
}
