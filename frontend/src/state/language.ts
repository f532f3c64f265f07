import { createContext, useContext } from 'react';
import { type Catalogue, type Language, sourceLanguage, textsIn } from '@/lib/i18n';

export const LanguageContext = createContext<Language>(sourceLanguage);

/** The interface language. `formatLocale` turns it into the locale for dates, times and numbers. */
export function useLanguage(): Language {
  return useContext(LanguageContext);
}

/** All texts in the interface's language. */
export function useText(): Catalogue {
  return textsIn(useLanguage());
}
