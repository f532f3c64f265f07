/** Wrappers for localStorage. If it is full or blocked, the value is lost but nothing throws. */
const prefix = 'holdfast:';

/** Returns the stored text, or null if it is missing or the storage is blocked. */
export function readStored(key: string): string | null {
  try {
    return localStorage.getItem(prefix + key);
  } catch {
    return null;
  }
}

/** Stores text under a key, or deletes the key if the text is null. Returns whether it succeeded. */
export function writeStored(key: string, text: string | null): boolean {
  try {
    if (text === null) localStorage.removeItem(prefix + key);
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
