import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { RecordView } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { offeredOf } from '../fields/refOptions';
import { type Offer, useOffer } from './useSuggestions';

/** Somebody who is to look at what is written. */
export interface Mention {
  id: string;
  name: string;
}

/** What is looked for: up to three words of a name behind an "@" at the end of what is written. */
const asked = /(^|\s)@([^\s@]{0,40}(?: [^\s@]+){0,2})$/;

const offeredMax = 8;

/** People, found by "@" while one writes. */
export function useMentions(text: string, take: (text: string, mention: Mention) => void): Offer {
  const t = useText();
  const match = asked.exec(text);
  const q = match?.[2] ?? '';
  const { data } = useQuery({
    ...queries.list('person', { q, sort: 'title', limit: offeredMax, ...offeredOf('person', q) }),
    enabled: match !== null,
  });
  const people = match === null ? [] : (data?.rows ?? []);
  return useOffer(
    text,
    t.mentions.people,
    people.map((person) => ({
      key: person.id,
      title: person.title,
      hint: '',
      choose: () => {
        take(`${text.slice(0, match?.index)}${match?.[1] ?? ''}@${person.title} `, {
          id: person.id,
          name: person.title,
        });
      },
    })),
  );
}

/** What mentions change beside the text. Who was taken out of it again is not bothered. */
export function mentioning(text: string, mentions: readonly Mention[]): Mutation[] {
  const meant = new Set(mentions.flatMap(({ id, name }) => (text.includes(`@${name}`) ? [id] : [])));
  return [...meant].map((id) => ({ op: 'add', field: 'mentioned', value: id }));
}

/** Notes that the person who works here has looked at a record on which they were mentioned. */
export function useSeenMention(record: Pick<RecordView, 'id' | 'fields'>): void {
  const me = useMyself()?.id;
  const field = record.fields.find(({ name }) => name === 'mentioned');
  const waits = me !== undefined && Array.isArray(field?.value) && field.value.includes(me);
  const told = useRef('');
  const seen = field?.seen ?? [];
  useEffect(() => {
    const which = `${record.id} ${seen.join(' ')}`;
    if (!waits || told.current === which) return;
    told.current = which;
    // Nobody has to know where it fails: it is still among what waits, and told again with the next look.
    api
      .edit(record.id, { action: 'seen', changes: [{ op: 'remove', field: 'mentioned', value: me, seen }] })
      .catch(() => undefined);
  });
}
