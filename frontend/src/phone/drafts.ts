import type { PhonePhoto } from '@/bridge/api.gen';
import { createStore, useStore } from '@/lib/store';
import { database, writeFailed } from './database';

/** Something that was entered but not submitted, with the path of its screen. */
export interface Draft {
  key: string;
  text: string;
  /** What the input holds, if `text` only describes it: the key of a choice, for example, or a drawing. */
  value?: unknown;
  screen: string;
  /** The screen's heading and the input's label, by which the outbox names the draft. */
  subject?: string;
  /** What the author saw when they began to type, if the text will replace a value. */
  baseline?: unknown;
  /** Describes a photo, whose content is among the files. */
  photo?: PhonePhoto;
}

export const drafts = createStore<readonly Draft[]>([]);

/** Returns the path of the screen that is open. */
export const currentScreen = (): string => location.hash.slice(1) || '/';

/** Names the record, the screen and the input in which the person is typing. */
function currentSubject(): string {
  const input = document.activeElement;
  const label =
    input instanceof HTMLInputElement || input instanceof HTMLTextAreaElement || input instanceof HTMLSelectElement
      ? (input.labels?.[0]?.firstChild?.textContent ?? input.ariaLabel)
      : null;
  const heading = document.querySelector('h1');
  return [heading?.dataset['subject'], heading?.textContent, label].filter(Boolean).join(' · ');
}

/** Reads the drafts from the database. */
export async function loadDrafts(): Promise<void> {
  drafts.set(await (await database()).getAll('drafts'));
}

/** Saves a draft at once, because a phone may close the app without warning. An empty text deletes it. */
export function saveDraft(
  key: string,
  text: string,
  details: Partial<Pick<Draft, 'baseline' | 'value' | 'subject' | 'screen'>> = {},
): void {
  const draft = { key, text, screen: currentScreen(), subject: currentSubject(), ...details };
  const photo = drafts.get().find((other) => other.key === key)?.photo;
  drafts.set((all) => [...all.filter((other) => other.key !== key), ...(text === '' ? [] : [draft])]);
  database()
    .then(async (db) => {
      await (text === '' ? db.delete('drafts', key) : db.put('drafts', draft));
      if (photo) await db.delete('files', photo.id);
    })
    .catch(() => writeFailed.set(true));
}

/** Like `useState('')`, but the text survives a restart. The outbox lists drafts, so store only what a person can read. */
export function useDraft(key: string): [text: string, setText: (text: string) => void] {
  const text = useStore(drafts).find((draft) => draft.key === key)?.text ?? '';
  return [text, (next) => saveDraft(key, next)];
}
