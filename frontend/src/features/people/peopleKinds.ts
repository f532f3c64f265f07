export type PeopleKind = 'person' | 'team' | 'site';
export const peopleKinds: readonly PeopleKind[] = ['person', 'team', 'site'];

export function kindIn(text: string | undefined): PeopleKind {
  return peopleKinds.find((kind) => kind === text) ?? 'person';
}
