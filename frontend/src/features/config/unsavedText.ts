import { draftsOf, readDraft } from '@/state/drafts';

/** Unsaved text, with the version of the file on which it is based. */
export interface UnsavedText {
  text: string;
  /** The commit at which editing began; `from` is the file's text at that time. */
  base: string;
  from: string;
}

/** Reports whether a stored value is the unsaved text of a configuration file with its base version, or null for none. */
export function isUnsavedText(value: unknown): value is UnsavedText | null {
  if (value === null) return true;
  return (
    typeof value === 'object' &&
    value !== undefined &&
    ['text', 'base', 'from'].every((name) => typeof (value as Record<string, unknown>)[name] === 'string')
  );
}

const keyPrefix = 'config/file/';

/** Returns the key under which the unsaved text of a configuration file is stored on this device. */
export const draftKey = (path: string): string => keyPrefix + path;

/** Returns the paths of the files that have unsaved text on this device, including files that do not exist yet. */
export const unsavedPaths = (): string[] => draftsOf(keyPrefix).map(({ key }) => key.slice(keyPrefix.length));

export function unsavedTextOf(path: string): string | undefined {
  const stored = readDraft(draftKey(path));
  return isUnsavedText(stored) ? stored?.text : undefined;
}
