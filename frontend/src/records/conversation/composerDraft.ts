import type { MutationRequest } from '@/bridge/api.gen';
import { idAfterInput, newId } from '@/lib/ids';
import { withAttachedPictures } from '@/lib/pictures';
import { hasKeys } from '@/lib/hasKeys';
import { draftsOf, dropDraft, readDraft, unsentText, writeDraft } from '@/state/drafts';
import type { Mention } from './typedMentions';
import type { DraftFile } from './useDraftFiles';

/** What the composer writes: a reply, an internal note, or an email in one of a ticket's side conversations. */
export type ComposerKind = 'reply' | 'note' | 'side';

export type RecipientField = 'to' | 'cc' | 'bcc';

/** How the recipients of an unsent email differ from those of a reply to all. Addresses are in lower case. */
export interface RecipientEdits {
  added: { field: RecipientField; name: string; address: string }[];
  removed: string[];
  /** the text in each field that has not become a recipient yet */
  typed: Partial<Record<RecipientField, string>>;
}

/** An unsent reply or note. */
export interface Draft {
  /** the entry's ID, which changes only with the text, so that a retry does not create a duplicate */
  item: string;
  text: string;
  /** the field edits that came with a canned response, and their descriptions */
  along?: { changes: MutationRequest[]; says: string[] };
  mentions?: Mention[];
  files?: DraftFile[];
  recipients?: RecipientEdits;
  /** the subject of a new side conversation */
  subject?: string;
  /** the Markdown of the message that is being forwarded */
  forwarded?: string;
}

/** Reports whether a stored value has the shape of an unsent reply or note. */
export function isDraft(value: unknown): value is Draft {
  return hasKeys(value, 'item', 'text') && typeof value.text === 'string';
}

export const emptyDraft: Draft = { item: '', text: '' };

/** Returns the draft with another text, or the empty draft if nothing of it remains. */
export function withText(draft: Draft, text: string): Draft {
  const hasHeader = (draft.recipients ?? draft.subject ?? draft.forwarded) !== undefined;
  if (text === '' && (draft.files ?? []).every(({ embedded }) => embedded) && !hasHeader) return emptyDraft;
  return { ...draft, item: idAfterInput(draft.item, draft.text, text), text };
}

/** Returns the draft with `text` as a new paragraph at its end. */
export function withParagraph(draft: Draft, text: string): Draft {
  return { ...draft, item: newId(), text: `${draft.text.trimEnd()}\n\n${text}`.trimStart() };
}

/** Returns the draft as it is once its local files are attachments of a record. `included` also has those that only its text names. */
export function withAttachedFiles(draft: Draft, record: string, included: readonly DraftFile[]): Draft {
  const files = included.map(({ item, name, size }): DraftFile => {
    const isSeparate = draft.files?.some((file) => file.item === item && file.embedded !== true) === true;
    return { item, name, size, stored: true, ...(!isSeparate && { embedded: true }) };
  });
  return { ...draft, text: withAttachedPictures(draft.text, record), files };
}

/**
 * Returns what was added to the draft under `key` while `sent` was being saved. It gets a new ID, because the program would take an entry
 * with the old one for a retry and ignore it.
 */
export function unsentDraft(key: string, sent: Draft): Draft {
  const current = readDraft(key);
  if (!isDraft(current)) return emptyDraft;
  const text = unsentText(current.text, sent.text);
  const files = (current.files ?? []).filter(({ item }) => sent.files?.some((file) => file.item === item) !== true);
  if (text === '' && files.length === 0) return emptyDraft;
  const { along, recipients: _recipients, forwarded: _forwarded, ...kept } = current;
  const hasNewEdits = along !== undefined && JSON.stringify(along) !== JSON.stringify(sent.along);
  return { ...kept, item: newId(), text, files, ...(hasNewEdits ? { along } : {}) };
}

/** Returns the composer with which a record's page opens, so that an unsent note is not hidden behind an empty reply. */
export function initialComposer(record: string): ComposerKind {
  if (readDraft(`${record}/reply`) !== undefined) return 'reply';
  if (isDraft(readDraft(`${record}/note`))) return 'note';
  return draftsOf(`${record}/side`).length > 0 ? 'side' : 'reply';
}

/** Adds a paragraph to a record's unsent reply or note, keeping what was typed. A composer shows it once it is mounted again. */
export function appendToDraft(record: string, kind: 'reply' | 'note', text: string): void {
  const key = `${record}/${kind}`;
  const stored = readDraft(key);
  writeDraft(key, withParagraph(isDraft(stored) ? stored : emptyDraft, text));
}

/** Returns the unsent replies, notes and side conversation emails of all records. */
export function composerDrafts(): { record: string; name: string; draft: Draft }[] {
  return draftsOf('').flatMap(({ key, value }) => {
    const [, record, name] = /^([^/]+)\/(reply|note|side.*)$/.exec(key) ?? [];
    return record !== undefined && name !== undefined && isDraft(value) ? [{ record, name, draft: value }] : [];
  });
}

/** Moves a record's unsent messages to another record, behind what was typed there. Reports whether there were any. */
export function moveComposerDrafts(from: string, to: string): boolean {
  const moving = composerDrafts().filter(({ record }) => record === from);
  for (const { name, draft } of moving) {
    const own = readDraft(`${to}/${name}`);
    const joined = isDraft(own) && {
      ...withParagraph({ ...draft, ...own }, draft.text),
      files: [...(own.files ?? []), ...(draft.files ?? [])],
      mentions: [...(own.mentions ?? []), ...(draft.mentions ?? [])],
    };
    writeDraft(`${to}/${name}`, joined === false ? draft : joined);
    dropDraft(`${from}/${name}`);
  }
  return moving.length > 0;
}
