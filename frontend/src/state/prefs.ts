import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useCallback } from 'react';
import { api } from '@/bridge/api';
import type { Settings } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { type Language, matchLanguage } from '@/lib/i18n';
import { readStoredJson, writeStoredJson } from '@/lib/storage';
import { hasKeys } from '@/lib/hasKeys';
import { toastError } from './toasts';

const key = 'prefs';

function isPrefs(value: unknown): value is Settings {
  return hasKeys(value, 'theme', 'density', 'language', 'nearby');
}

/** The settings of the last visit, so that the first paint has the right theme before the program responds. */
function cachedPrefs(): Settings {
  return readStoredJson(key, isPrefs) ?? { theme: 'system', density: 'comfortable', language: 'system', nearby: true };
}

/** This device's settings. The cached ones are returned until they have loaded. */
export function usePrefs(): Settings {
  const { data } = useQuery({ ...queries.prefs(), retry: false });
  return data ?? cachedPrefs();
}

/** Resolves the language setting, which may be `system` or a language that this release lacks. */
export function languageOf(prefs: Settings): Language {
  return matchLanguage([prefs.language, ...navigator.languages]);
}

/** Returns a function that applies settings at once and saves them. A failure is shown as a toast. */
export function useSavePrefs(): (part: Partial<Settings>) => void {
  const client = useQueryClient();
  const current = usePrefs();
  return useCallback(
    (part) => {
      const next = { ...current, ...part };
      client.setQueryData(keys.prefs, next);
      writeStoredJson(key, next);
      api
        .savePrefs({ theme: next.theme, density: next.density, language: next.language, nearby: next.nearby })
        .catch((error: unknown) => {
          toastError(error);
        });
    },
    [client, current],
  );
}

/** Caches the settings for the next first paint. */
export function cachePrefs(prefs: Settings): void {
  writeStoredJson(key, prefs);
}
