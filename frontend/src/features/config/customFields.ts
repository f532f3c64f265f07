import { type Group, groupsOf, keyFor, textOf, withValue } from './formValue';

/** The types of custom fields, as written in the configuration file. */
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

/** The settings that apply only to certain types. They are dropped when a field changes to another type. */
const typesBySetting: Readonly<Record<string, readonly OwnType[]>> = {
  choices: ['choice'],
  record: ['record'],
  unit: ['number'],
  unique: ['text', 'number'],
};

export function withType(field: Group, type: OwnType): Group {
  const settings = Object.fromEntries(
    Object.entries(field).filter(([name]) => typesBySetting[name] === undefined || typesBySetting[name].includes(type)),
  );
  return { ...withValue(settings, 'type', type) };
}

/** Returns a new text field with the given label. Its key starts with a letter, as the configuration requires. */
export function freshField(label: string, taken: readonly string[]): Group {
  const keySource = /^\p{L}/u.test(label) ? label : `field ${label}`;
  return { key: keyFor(keySource.slice(0, 36), taken), label, type: 'text' };
}

/** Returns the choices for a list of labels. A renamed choice keeps its key, because records store the key. */
export function choicesCalled(field: Group, labels: readonly string[]): readonly Group[] {
  const before = groupsOf(field, 'choices');
  const keys = before.map((choice) => textOf(choice, 'key'));
  const choices: Group[] = [];
  for (const [i, label] of labels.entries()) {
    const same = before.find((choice) => textOf(choice, 'label') === label);
    const atSameIndex = before[i];
    const renamed =
      labels.length === before.length && atSameIndex !== undefined && !labels.includes(textOf(atSameIndex, 'label'));
    if (same !== undefined) choices.push(same);
    else if (renamed) choices.push({ ...atSameIndex, label });
    else choices.push({ key: keyFor(label, [...keys, ...choices.map((choice) => textOf(choice, 'key'))]), label });
  }
  return choices;
}
