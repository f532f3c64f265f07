import { type QueryClient, useQueryClient } from '@tanstack/react-query';
import { useCallback } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { parseEmail } from '@/lib/email';

/** A person who has no record yet, with the id that it will have. */
export interface NewPerson {
  id: string;
  /** empty if only the address is known */
  name: string;
  email?: string;
  phone?: string;
}

/** Reads a new person from what was typed into a picker: a name, an email address, or both. The address may be invalid. */
export function newPersonFrom(id: string, typed: string): NewPerson {
  if (!typed.includes('@')) return { id, name: typed };
  const { name, address, problem } = parseEmail(typed);
  if (problem === 'several') return { id, name: '', email: typed };
  const [, leadingName = name, email = address] = /^(.+?),?\s+(\S+@\S+)$/.exec(address) ?? [];
  return { id, name: leadingName, email };
}

/** Creates a person. Repeating it with the same id creates no duplicate. */
async function addPerson(client: QueryClient, { id, name, email = '', phone = '' }: NewPerson): Promise<void> {
  const fields = {
    title: name || email,
    active: true,
    ...(email === '' ? {} : { email }),
    ...(phone.trim() === '' ? {} : { phone: phone.trim() }),
  };
  await api.create('person', { id, action: 'create', fields });
  void client.invalidateQueries({ queryKey: keys.listOf('person') });
}

/** Returns a function that creates the record of a new person. */
export function useAddPerson(): (person: NewPerson) => Promise<void> {
  const client = useQueryClient();
  return useCallback((person: NewPerson) => addPerson(client, person), [client]);
}
