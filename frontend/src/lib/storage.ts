/** Wrappers for localStorage. If it is full or blocked, the value is lost but nothing throws. */
const prefix = 'holdfast:';

/** Another place for the values that belong to a person rather than to the browser. */
interface PersonalStorage {
  read(key: string): string | null;
  write(key: string, text: string | null): void;
}

let personal: PersonalStorage | undefined;

/** Reports whether a key always stays in the browser: it is needed before the first paint, or is a draft of an earlier version. */
const belongsToBrowser = (key: string) => key === 'zoom' || key === 'prefs' || key.startsWith('draft:');

/** Returns where a key is kept if that is not the browser. The note of drafts in flight must be readable before the drafts are. */
const redirectionOf = (key: string) => (belongsToBrowser(key) || key === 'drafts-in-flight' ? undefined : personal);

/** Keeps personal values in `storage` until the page is unloaded. */
export function redirectPersonalStorage(storage: PersonalStorage): void {
  personal = storage;
}

/** Deletes the personal values from the browser's storage, and returns them as pairs of key and text. */
export function takeStoredPersonal(): [key: string, text: string][] {
  return storedKeys('')
    .filter((key) => !belongsToBrowser(key))
    .map((key) => {
      const text = localStorage.getItem(prefix + key) ?? '';
      localStorage.removeItem(prefix + key);
      return [key, text];
    });
}

/** Returns the stored text, or null if it is missing or the storage is blocked. */
export function readStored(key: string): string | null {
  const redirected = redirectionOf(key);
  if (redirected !== undefined) return redirected.read(key);
  try {
    return localStorage.getItem(prefix + key);
  } catch {
    return null;
  }
}

/** Stores text under a key, or deletes the key if the text is null. Returns whether it succeeded. */
export function writeStored(key: string, text: string | null): boolean {
  const redirected = redirectionOf(key);
  try {
    if (redirected !== undefined) redirected.write(key, text);
    else if (text === null) localStorage.removeItem(prefix + key);
    else localStorage.setItem(prefix + key, text);
    return true;
  } catch {
    return false;
  }
}

/** Reads a JSON value that `accept` recognises; anything else counts as absent. */
export function readStoredJson<T>(key: string, accept: (value: unknown) => value is T): T | null {
  const text = readStored(key);
  if (text === null) return null;
  try {
    const value: unknown = JSON.parse(text);
    return accept(value) ? value : null;
  } catch {
    return null;
  }
}

/** Stores a value as JSON under a key. Returns whether it succeeded. */
export function writeStoredJson(key: string, value: unknown): boolean {
  return writeStored(key, JSON.stringify(value));
}

/** Returns the application's localStorage keys that begin with `start`, without the namespace prefix that all of them are stored under. */
export function storedKeys(start: string): string[] {
  try {
    return Object.keys(localStorage)
      .filter((key) => key.startsWith(prefix + start))
      .map((key) => key.slice(prefix.length));
  } catch {
    return [];
  }
}
