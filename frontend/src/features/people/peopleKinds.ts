export type PeopleKind = 'person' | 'team' | 'site';
export const peopleKinds: readonly PeopleKind[] = ['person', 'team', 'site'];

export function parsePeopleKind(text: string | undefined): PeopleKind {
  return peopleKinds.find((kind) => kind === text) ?? 'person';
}
