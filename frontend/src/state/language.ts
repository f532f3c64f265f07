import { createContext, useContext } from 'react';
import { type Catalogue, type Language, sourceLanguage, textsIn } from '@/lib/i18n';

export const LanguageContext = createContext<Language>(sourceLanguage);

/** The interface language, which also determines date and number formats. */
export function useLanguage(): Language {
  return useContext(LanguageContext);
}

/** All texts in the interface's language. */
export function useText(): Catalogue {
  return textsIn(useLanguage());
}
