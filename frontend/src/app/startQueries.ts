import { type QueryClient, queryOptions } from '@tanstack/react-query';
import { setResponseLanguage } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { loadTranslations, needsTranslations } from '@/lib/i18n';
import { fetchDrafts } from '@/state/draftSync';
import { languageOf } from '@/state/prefs';
import { fetchOpened } from '@/state/recent';
import { signInQuery } from '@/state/signIn';

/** Loads this device's drafts and recently opened records, and reloads them when the window regains the focus. */
export const deviceStateQuery = queryOptions({
  queryKey: keys.kept,
  queryFn: async ({ signal }) => {
    await Promise.all([fetchDrafts(signal), fetchOpened(signal).catch(() => undefined)]);
    return true;
  },
  refetchOnWindowFocus: 'always',
});

/**
 * Loads what the first screen waits for, so that the application renders once and not after each response. Where people sign in, it
 * loads nothing of theirs, because those requests must name the person. It never fails: the components load whatever is missing.
 */
export async function prefetchStartQueries(client: QueryClient): Promise<void> {
  const once = { retry: false };
  await Promise.all([
    client.prefetchQuery({ ...signInQuery, ...once }),
    client.prefetchQuery({ ...queries.prefs(), ...once }),
  ]);
  const signIn = client.getQueryData(signInQuery.queryKey);
  const prefs = client.getQueryData(queries.prefs().queryKey);
  if (prefs === undefined || signIn === undefined || signIn.enabled || signIn.required) return;
  const language = languageOf(prefs);
  setResponseLanguage(language);
  if (needsTranslations(language)) void loadTranslations();
  await Promise.all([
    client.prefetchQuery({ ...queries.setup(), ...once }),
    client.prefetchQuery({ ...deviceStateQuery, ...once }),
  ]);
}
