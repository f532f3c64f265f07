import { type Query, useQueryClient } from '@tanstack/react-query';
import { useLayoutEffect, useRef } from 'react';
import { setResponseLanguage } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import type { Language } from '@/lib/i18n';

/**
 * Reports whether a query must be refetched when the language changes, which is true of all but the settings and the drafts. A refetch of
 * the settings could overtake the request that saves the new language.
 */
const holdsMessages = ({ queryKey }: Query) => queryKey[0] !== keys.prefs[0] && queryKey[0] !== keys.kept[0];

/** Asks the program for messages in the interface's language, and fetches them again when it changes. */
export function useResponseLanguage(language: Language): void {
  const client = useQueryClient();
  const previous = useRef(language);
  // A layout effect runs before the effects in which the first queries start.
  useLayoutEffect(() => {
    setResponseLanguage(language);
    if (previous.current === language) return;
    previous.current = language;
    // Invalidation alone would keep a first request that is under way in the previous language.
    const filter = { predicate: holdsMessages };
    void client.cancelQueries(filter).then(() => client.invalidateQueries(filter));
  }, [client, language]);
}
