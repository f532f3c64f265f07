import { takeStoredPersonal, redirectPersonalStorage } from '@/lib/storage';
import { allDrafts, setDraft } from './draftSync';

/*
 * On a computer with a sign-in, what the page remembers about a person, such as their columns and the notifications that they have
 * seen, must not stay in the browser's storage. It is saved as one of their drafts instead.
 */

const draftKey = 'page-state';

/** Returns the signed-in person's remembered values. They are empty until the drafts have loaded. */
function entries(): Record<string, unknown> {
  const value = allDrafts().get(draftKey)?.value;
  return typeof value === 'object' && value !== null ? { ...value } : {};
}

/** Returns a value that the signed-in person's pages have remembered, or null. */
export function readPersonal(key: string): string | null {
  const value = entries()[key];
  return typeof value === 'string' ? value : null;
}

/** Remembers a value for the signed-in person, or forgets it if the text is null. */
export function writePersonal(key: string, text: string | null): void {
  if (readPersonal(key) === text) return;
  const others = Object.entries(entries()).filter(([name]) => name !== key);
  setDraft(draftKey, Object.fromEntries(text === null ? others : [...others, [key, text]]));
}

/** Keeps personal values with the drafts from now on. */
export function startPersonalStorage(): void {
  redirectPersonalStorage({ read: readPersonal, write: writePersonal });
}

/** Moves the personal values out of the browser's storage. Call it when the owner, whose values they are, turns on the sign-in. */
export function adoptBrowserStorage(): void {
  for (const [key, text] of takeStoredPersonal()) writePersonal(key, text);
}
