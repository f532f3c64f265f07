export type PeopleKind = 'person' | 'team' | 'site';
export const peopleKinds: readonly PeopleKind[] = ['person', 'team', 'site'];

/** Returns the kind (person, team or site) that the text names, defaulting to person. */
export function parsePeopleKind(text: string | undefined): PeopleKind {
  return peopleKinds.find((kind) => kind === text) ?? 'person';
}
