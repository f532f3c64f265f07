export interface LocalDraft {
  at: number;
  /** Undefined when the draft was deleted. */
  value: unknown;
  /** The sequence number of the update on this page; 0 when the draft was loaded from the program. */
  sequence: number;
}

/** The drafts in memory by key. Only `state/draftSync.ts` changes them. */
export const localDrafts = new Map<string, LocalDraft>();

/** Reports whether a text is part of a draft. */
export function isInDraft(text: string): boolean {
  return JSON.stringify([...localDrafts.values()].map(({ value }) => value)).includes(
    JSON.stringify(text).slice(1, -1),
  );
}
