import { type QueryClient, useQueries, useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { RecordView } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { containsText } from '@/lib/collation';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { pickerFilter } from '../fields/refOptions';
import { type Mention, searchesFor, withTypedMentions } from './typedMentions';
import { type SuggestionList, useSuggestions } from './useSuggestions';

/** Matches up to three words of a name after an "@" at the end of the text. */
const triggerPattern = /(?<!\S)@([^\s@]{0,40}(?: [^\s@]+){0,2})$/;

const maxSuggestions = 8;

const peopleQuery = (q: string) =>
  queries.list('person', { q, sort: 'title', limit: maxSuggestions, ...pickerFilter('person', q) });

/**
 * Returns a list of people who match the name after an "@" at the end of the text, and its key handler. Choosing one calls `onSelect` with
 * the number of characters that the mention replaces.
 */
export function useMentions(text: string, onSelect: (length: number, mention: Mention) => void): SuggestionList {
  const t = useText();
  const match = triggerPattern.exec(text);
  const q = match?.[1] ?? '';
  const { data, isPlaceholderData } = useQuery({ ...peopleQuery(q), enabled: match !== null });
  // Until the search returns, the rows belong to an earlier text, and Enter must not mention someone whom the current text rules out.
  const fits = ({ title }: { title: string }) => !isPlaceholderData || containsText(title, q);
  const people = match === null ? [] : (data?.rows ?? []).filter(fits);
  return useSuggestions(
    text,
    t.mentions.people,
    people.map((person) => ({
      key: person.id,
      title: person.title,
      hint: '',
      choose: () => {
        onSelect(q.length + 1, { id: person.id, name: person.title });
      },
    })),
    /^\S/.test(q),
  );
}

/** Returns the mentions of a text: those that were picked, and those that were typed in full. */
export function useMentionsOf(text: string, picked: readonly Mention[]): Mention[] {
  const results = useQueries({ queries: searchesFor(text).map(peopleQuery) });
  return withTypedMentions(
    text,
    picked,
    results.flatMap(({ data }) => data?.rows ?? []),
  );
}

/** Like useMentionsOf, but waits for the searches. One that fails must not keep the text from being saved. */
export async function fetchMentionsOf(
  client: QueryClient,
  text: string,
  picked: readonly Mention[],
): Promise<Mention[]> {
  const results = await Promise.allSettled(searchesFor(text).map((q) => client.fetchQuery(peopleQuery(q))));
  return withTypedMentions(
    text,
    picked,
    results.flatMap((result) => (result.status === 'fulfilled' ? result.value.rows : [])),
  );
}

/** Returns the mutations that record the mentions. */
export function mentionMutations(mentions: readonly Mention[]): Mutation[] {
  return mentions.map(({ id }) => ({ op: 'add', field: 'mentioned', value: id }));
}

/**
 * Marks the current user's mention on a record as read as soon as the record is shown, by saving an edit that removes the user from its
 * `mentioned` field.
 */
export function useMarkMentionRead(record: Pick<RecordView, 'id' | 'fields'>): void {
  const me = useMyself()?.id;
  const field = record.fields.find(({ name }) => name === 'mentioned');
  const isUnread = me !== undefined && Array.isArray(field?.value) && field.value.includes(me);
  const lastSent = useRef('');
  const seen = field?.seen ?? [];
  useEffect(() => {
    const mentionKey = `${record.id} ${seen.join(' ')}`;
    if (!isUnread || lastSent.current === mentionKey) return;
    lastSent.current = mentionKey;
    // A failure can be ignored: the mention stays unread and is marked the next time the record is opened.
    api
      .edit(record.id, { action: 'seen', changes: [{ op: 'remove', field: 'mentioned', value: me, seen }] })
      .catch(() => undefined);
  });
}
