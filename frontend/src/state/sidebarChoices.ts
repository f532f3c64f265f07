import { readStoredJson, writeStoredJson } from '@/lib/storage';
import { createStore, useStore } from '@/lib/store';

/** What a person has changed about one entry of the sidebar. */
export interface SidebarChoice {
  pinned?: boolean;
  hidden?: boolean;
}

/** The choices by the entry's address. */
export type SidebarChoices = Readonly<Record<string, SidebarChoice | undefined>>;

const storageKey = 'sidebar-choices';
/** Null until the first change, because a shared computer's personal storage is only readable after the sign-in. */
const changedChoices = createStore<SidebarChoices | null>(null);

const isChoices = (value: unknown): value is SidebarChoices => typeof value === 'object' && value !== null;

function save(choices: SidebarChoices): void {
  writeStoredJson(storageKey, choices);
  changedChoices.set(choices);
}

/** Returns the entries that the user has pinned or hidden on this device, and a function that replaces these choices. */
export function useSidebarChoices(): [choices: SidebarChoices, save: (choices: SidebarChoices) => void] {
  return [useStore(changedChoices) ?? readStoredJson(storageKey, isChoices) ?? {}, save];
}
