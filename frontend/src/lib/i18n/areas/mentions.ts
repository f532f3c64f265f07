import { area } from '../area';

/** Mentioning people with "@" and their name. */
export const mentions = area(
  {
    people: 'People to mention',
    hint: '@ mentions people',
    title: 'Mentioned',
    titleHint: 'until you have looked',
  },
  {
    people: 'Personen zum Erwähnen',
    hint: '@ erwähnt Personen',
    title: 'Erwähnt',
    titleHint: 'bis Sie es angesehen haben',
  },
);
