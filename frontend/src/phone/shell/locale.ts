import { setResponseLanguage } from '@/bridge/http';
import { loadTranslations, matchLanguage, needsTranslations, sourceLanguage } from '@/lib/i18n';
import { createStore } from '@/lib/store';
import { adoptZone } from '@/lib/zone';
import { stored } from '../database';

export const language = createStore(sourceLanguage);

async function applyLocale(): Promise<void> {
  const { session } = stored.get();
  const wanted = matchLanguage([...navigator.languages, session?.language ?? '']);
  adoptZone(session?.zone);
  setResponseLanguage(wanted);
  if (needsTranslations(wanted)) await loadTranslations();
  document.documentElement.lang = wanted;
  language.set(wanted);
}

/** Uses the site's time zone, and the phone's language or else the person's. It resolves when the messages are loaded. */
export function followSessionLocale(): Promise<void> {
  stored.subscribe(() => void applyLocale());
  return applyLocale();
}
