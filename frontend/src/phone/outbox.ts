import { useEffect, useState } from 'react';
import type { BodyOf, Route } from '@/bridge/http';
import { languages, loadTranslations, type Message, sourceLanguage, textsIn } from '@/lib/i18n';
import { newId } from '@/lib/ids';
import { useStore } from '@/lib/store';
import { database, stored, type StoredAction, type Transaction, write, writeFailed } from './database';
import { currentScreen, drafts } from './drafts';
import { shieldLastTap } from './tapShield';

type NameIn<R> = R extends `/phone/actions/${infer Name}` ? Name : never;

export type ActionName = NameIn<Route<'post'>>;

export type ActionInput<Name extends ActionName> =
  BodyOf<Extract<Route<'post'>, `/phone/actions/${Name}`>> extends { input: infer Input } ? Input : never;

/** An action with its typed input. With several names, it is a union that `name` discriminates. */
export type Action<Name extends ActionName = ActionName> = {
  [N in Name]: Omit<StoredAction, 'name' | 'input'> & { name: N; input: ActionInput<N> };
}[Name];

interface NewAction<Name extends ActionName> extends Pick<
  StoredAction,
  'record' | 'subject' | 'text' | 'isUrgent' | 'photos'
> {
  label: Message;
  input: Omit<ActionInput<Name>, 'file'>;
  /** Its description becomes `input.file`. */
  file?: File;
  /** The keys of the drafts that the action replaces. */
  drafts?: readonly string[];
}

/** Returns the current time by the node's clock. Use it for times in an action's input. */
export const nodeTime = (): Date => new Date(Date.now() + (stored.get().session?.clockOffsetMs ?? 0));

/** Returns a file's content, and the description by which the node verifies its upload. */
async function readFile(file: File) {
  const bytes = await file.arrayBuffer();
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  const sha256 = Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return { bytes, description: { name: file.name, media: file.type, size: bytes.byteLength, sha256 } };
}

/** Stores a photo as a draft of a screen, and reports whether it is on disk. An action takes it over by listing it in `photos`. */
export async function savePhotoDraft(file: File, screen: string, subject: string): Promise<boolean> {
  const id = newId();
  try {
    const { bytes, description } = await readFile(file);
    const draft = {
      key: `${screen}/${id}`,
      text: file.name,
      value: id,
      screen,
      subject,
      photo: { id, ...description },
    };
    await write(async (transaction) => {
      await transaction.objectStore('files').add({ media: file.type, bytes }, id);
      await transaction.objectStore('drafts').add(draft);
    });
    drafts.set((all) => [...all, draft]);
    return true;
  } catch {
    writeFailed.set(true);
    return false;
  }
}

async function translateLabel(label: Message): Promise<Pick<StoredAction, 'label' | 'labels'>> {
  await loadTranslations();
  return {
    label: label(textsIn(sourceLanguage)),
    labels: Object.fromEntries(languages.map(({ tag }) => [tag, label(textsIn(tag))])),
  };
}

/** Stores an action with its file, and deletes its drafts, in one transaction. */
async function store<Name extends ActionName>(
  name: Name,
  { label, file, drafts: replaced = [], ...action }: NewAction<Name>,
) {
  const [id, screen] = [newId(), currentScreen()];
  const content = file && (await readFile(file));
  const input = { ...action.input, ...(content && { file: content.description }) };
  const labels = await translateLabel(label);
  await write(async (transaction) => {
    const actions = transaction.objectStore('actions');
    // The order must hold even if the phone's clock is set back.
    const unsent = (await actions.getAll()).filter(({ state }) => state === 'unsent');
    const at = new Date(
      Math.max(nodeTime().getTime(), ...unsent.map((earlier) => Date.parse(earlier.at) + 1)),
    ).toISOString();
    await actions.add({ ...action, ...labels, id, at, name, input, screen, fileName: file?.name, state: 'unsent' });
    if (content)
      await transaction.objectStore('files').add({ media: content.description.media, bytes: content.bytes }, id);
    await Promise.all(replaced.map((key) => transaction.objectStore('drafts').delete(key)));
  });
  writeFailed.set(false);
  drafts.set((all) => all.filter(({ key }) => !replaced.includes(key)));
}

const storing = new Map<string, Promise<boolean>>();

/**
 * Puts an action into the outbox, and resolves to true once it is on disk. If it resolves to false, the app shows why, and the caller must
 * keep its form open. A double tap stores the action once.
 */
export function enqueue<Name extends ActionName>(name: Name, action: NewAction<Name>): Promise<boolean> {
  shieldLastTap();
  const key = JSON.stringify([name, action, action.file?.name, action.file?.size]);
  const result =
    storing.get(key) ??
    store(name, action)
      .then(() => true)
      .catch(() => {
        writeFailed.set(true);
        return false;
      })
      .finally(() => storing.delete(key));
  storing.set(key, result);
  return result;
}

/** Reports whether an action was not applied when it was sent. */
export const hasFailed = ({ state }: StoredAction): boolean => state === 'refused' || state === 'parked';

/** Reports whether the person must still look at a failed action. */
export const needsAttention = (action: StoredAction): boolean => hasFailed(action) && action.isSettled !== true;

/** Reports whether the phone knows that the last change of a record's status was parked. */
export const isStatusParked = (id: string): boolean =>
  stored
    .get()
    .actions.filter(({ name, record }) => name === 'transition' && record === id)
    .at(-1)?.state === 'parked';

/** Returns the actions with these names whose effect is not in the datasets yet, oldest first. Screens show them on top of the data. */
export function useUnsent<Name extends ActionName>(...names: Name[]): Action<Name>[] {
  const wanted: readonly string[] = names;
  const isUnsent = (action: StoredAction) =>
    wanted.includes(action.name) && !hasFailed(action) && action.isInData !== true;
  return useStore(stored).actions.filter(isUnsent) as Action<Name>[];
}

/** Returns a temporary address of an action's file, once it has been read. */
export function useActionFile(id: string): string | undefined {
  const [address, setAddress] = useState<string>();
  useEffect(() => {
    const created = database()
      .then((db) => db.get('files', id))
      .then((file) => file && URL.createObjectURL(new Blob([file.bytes], { type: file.media })));
    void created.then(setAddress);
    return () => void created.then((unused) => unused && URL.revokeObjectURL(unused));
  }, [id]);
  return address;
}

/** Changes an action's state, unless it has been discarded meanwhile. */
export const updateAction = (
  id: string,
  update: Partial<Pick<StoredAction, 'state' | 'reason' | 'isInData' | 'isSettled' | 'text' | 'input'>>,
): Promise<void> =>
  write(async (transaction) => {
    const action = await transaction.objectStore('actions').get(id);
    if (action !== undefined) await transaction.objectStore('actions').put({ ...action, ...update });
  });

/** Returns the files of an action, each with the id under which it is stored and uploaded. */
export const filesOf = ({ id, fileName, photos = [] }: StoredAction): NonNullable<StoredAction['photos']> =>
  fileName === undefined ? photos : [{ id, name: fileName }, ...photos];

/** Deletes an action and its files. */
export async function deleteAction(transaction: Transaction, id: string): Promise<void> {
  const action = await transaction.objectStore('actions').get(id);
  for (const file of action ? filesOf(action) : []) await transaction.objectStore('files').delete(file.id);
  await transaction.objectStore('actions').delete(id);
}
