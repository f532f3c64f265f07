import { useQuery } from '@tanstack/react-query';
import type { FieldView, RecordView, Ref } from '@/bridge/api.gen';
import { liveQuery } from '@/bridge/liveQuery';
import { rawText } from '@/state/mutations';

/** The field that names the team to which a record is restricted. It has controls of its own, in forms and on pages. */
export const restrictionField = 'restricted_to';

/**
 * Reports whether a field is the team restriction and has no sync conflict. A page shows such a field with its own controls instead of
 * among the properties, where conflicts are resolved.
 */
export const isShownAsRestriction = (field: FieldView): boolean =>
  field.name === restrictionField && field.conflicts.length === 0;

/** What decides the default restriction of a new record. */
export interface NewRecordFacts {
  kind?: string;
  category?: string;
  form?: string;
}

/** Query options for the default restriction of a new record. */
export const optionsQuery = (facts: NewRecordFacts) => ({
  ...liveQuery('/restriction', { query: facts }),
  staleTime: 0, // a new configuration edits no record
});

/** Query options for who can read the records that are restricted to a team. */
export const readersQuery = (team: string) => liveQuery('/teams/{id}/readers', { path: { id: team } });

/** Returns who can read the records of a team; undefined while loading, and if `team` is empty. */
export function useReaders(team: string) {
  return useQuery({ ...readersQuery(team), enabled: team !== '' }).data;
}

/** Returns the team to which setting a category restricts a record of a kind; undefined while loading, and if there is none. */
export function useCategoryTeam(kind: string, category: string): Ref | undefined {
  const { data } = useQuery({ ...optionsQuery({ kind, category }), enabled: category !== '' });
  return category === '' ? undefined : data?.default;
}

/** Returns `category` if setting it could restrict the record, and otherwise ''. Only a new category restricts, and only once. */
export function restrictingCategory(record: RecordView, category: string): string {
  const current = rawText(record.fields.find(({ name }) => name === 'category')?.value);
  return record.restrictedTo !== undefined || category === current ? '' : category;
}
