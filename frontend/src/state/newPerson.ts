import { type QueryClient, useQueryClient } from '@tanstack/react-query';
import { useCallback } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';

/** A person who has no record yet, with the id that it will have. */
export interface NewPerson {
  id: string;
  name: string;
}

/** Creates a person from a name alone. Repeating it with the same id creates no duplicate. */
async function addPerson(client: QueryClient, { id, name }: NewPerson): Promise<void> {
  await api.create('person', { id, action: 'create', fields: { title: name, active: true } });
  void client.invalidateQueries({ queryKey: keys.listOf('person') });
}

/** Returns a function that creates a person record from a name and an id. */
export function useAddPerson(): (person: NewPerson) => Promise<void> {
  const client = useQueryClient();
  return useCallback((person: NewPerson) => addPerson(client, person), [client]);
}
