import { readStoredJson, writeStoredJson } from '@/lib/storage';
import { createStore, useStore } from '@/lib/store';
import { hasKeys } from '@/lib/hasKeys';

/** A saved view in the sidebar, with the path of the list that it belongs to. */
export interface PinnedView {
  id: string;
  path: string;
}

const storageKey = 'pinned-views';
/** Null until the first change, because a shared computer's personal storage is only readable after the sign-in. */
const changedPins = createStore<readonly PinnedView[] | null>(null);

const isPinList = (value: unknown): value is PinnedView[] =>
  Array.isArray(value) && value.every((pin: unknown) => hasKeys(pin, 'id', 'path'));

/** Returns the views that the user has pinned on this device, and a function that pins a view or, if it is pinned, unpins it. */
export function usePinnedViews(): [pins: readonly PinnedView[], toggle: (view: PinnedView) => void] {
  const pins = useStore(changedPins) ?? readStoredJson(storageKey, isPinList) ?? [];
  const toggle = (view: PinnedView) => {
    const others = pins.filter(({ id }) => id !== view.id);
    const next = others.length === pins.length ? [...pins, view] : others;
    writeStoredJson(storageKey, next);
    changedPins.set(next);
  };
  return [pins, toggle];
}
