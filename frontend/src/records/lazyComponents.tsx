import { type ComponentType, createElement, useEffect } from 'react';
import { createStore, useStore } from '@/lib/store';

/** A part of the interface could not be loaded, for example because the program has been upgraded. Only reloading the page helps. */
export class MissingCodeError extends Error {
  override readonly name = 'MissingCodeError';
}

const loaders: (() => Promise<void>)[] = [];
const coreLoaders: (() => Promise<void>)[] = [];

/** Loads the code of the lists, pages and forms that most work begins with, all at once. It never fails. */
export async function preloadCoreComponents(): Promise<void> {
  await Promise.all(coreLoaders.map((load) => load()));
}

/** Loads the code of all features, one after the other, so that their screens later open without a pause. It never fails. */
export async function preloadComponents(): Promise<void> {
  await preloadCoreComponents();
  for (const load of loaders) await load();
}

/**
 * Returns stand-ins for the components that a module exports, which keeps their code out of the file that the start waits for. The module is
 * loaded when the first of them is shown. `React.lazy` is not used, because React keeps a Suspense fallback on screen for 300 ms, while the
 * code arrives from this computer within a frame or two. A `core` module is preloaded before the others.
 */
export function lazyComponents<Module extends Record<keyof Module, ComponentType<never>>>(
  importModule: () => Promise<Module>,
  { core = false } = {},
): Module {
  const state = createStore<{ module?: Module; error?: MissingCodeError }>({});
  let loading: Promise<void> | undefined;
  const load = () =>
    (loading ??= importModule().then(
      (module) => {
        state.set({ module });
      },
      (cause: unknown) => {
        state.set({ error: new MissingCodeError(String(cause), { cause }) });
      },
    ));
  (core ? coreLoaders : loaders).push(load);
  const standIn = (name: keyof Module) =>
    function LazyComponent(props: object) {
      const { module, error } = useStore(state);
      useEffect(() => void load(), []);
      if (error !== undefined) throw error;
      return module === undefined ? <span aria-busy="true" /> : createElement(module[name] as ComponentType, props);
    };
  return new Proxy({} as Module, { get: (_, name) => standIn(name as keyof Module) });
}
