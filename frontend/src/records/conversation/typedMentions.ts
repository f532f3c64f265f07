import { escapeInline } from '@/lib/literalText';

/** A person who is mentioned in a reply or note. */
export interface Mention {
  id: string;
  name: string;
}

/** Matches an "@" that begins a word, and the first two words after it. */
const startPattern = /(?<![\p{L}\p{N}])@(?=(\p{L}[\p{L}\p{N}'’-]*)( \p{L}[\p{L}\p{N}'’-]*)?)/gu;

/** Limits the searches for a pasted log that is full of "@". */
const maxSearches = 20;

/** Returns the searches that find the people whom a text may name after an "@". */
export function searchesFor(text: string): string[] {
  const searches = [...text.matchAll(startPattern)].flatMap(([, first = '', second = '']) => [first, first + second]);
  return [...new Set(searches)].slice(0, maxSearches);
}

/**
 * Returns the picked mentions that are still in the text, and those of `people` whose whole name follows an "@". The longest name counts,
 * and one that two people bear has to be picked.
 */
export function withTypedMentions(
  text: string,
  picked: readonly Mention[],
  people: readonly { id: string; title: string }[],
): Mention[] {
  const mentions = picked.filter(({ name }) => text.includes(`@${escapeInline(name)}`));
  for (const { index } of text.matchAll(startPattern)) {
    const isHere = (name: string) => {
      const typed = escapeInline(name).toLowerCase();
      const end = index + 1 + typed.length;
      return text.slice(index + 1, end).toLowerCase() === typed && !/[\p{L}\p{N}-]/u.test(text.charAt(end));
    };
    const [person, ...others] = people
      .filter(({ title }) => isHere(title))
      .toSorted((a, b) => b.title.length - a.title.length);
    if (person === undefined || picked.some(({ name }) => isHere(name) && name.length >= person.title.length)) continue;
    if (others.every(({ id, title }) => id === person.id || title.length < person.title.length))
      mentions.push({ id: person.id, name: person.title });
  }
  return [...new Map(mentions.map((one) => [one.id, one])).values()];
}
