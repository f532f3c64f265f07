import type { KindDetail } from '@/bridge/api.gen';
import { type Catalogue, fieldLabel, type Language } from '@/lib/i18n';
import { siteZone } from '@/lib/zone';

/** The locale in which the server renders a document. `words` holds translations as "server term=displayed term". */
export interface ReaderLocale {
  [name: string]: string | string[];
  language: Language;
  zone: string;
  words: string[];
}

/** Builds the locale for a document request: the language, the time zone and the translated labels of a kind. */
export function buildReaderLocale(t: Catalogue, language: Language, kind?: KindDetail, name = ''): ReaderLocale {
  const words = new Map<string, string>([
    ['true', t.common.yes],
    ['false', t.common.no],
  ]);
  const add = (program: string, screen: string) => {
    if (program !== screen && !program.includes('=')) words.set(program, screen);
  };
  if (kind !== undefined) add(kind.label, name === '' ? kind.label : name);
  for (const field of kind?.fields ?? []) {
    add(field.label, fieldLabel(t, field.name, field.label));
    for (const choice of field.choices ?? []) add(choice.label, t.common.word(choice.label));
  }
  for (const state of kind?.states ?? []) add(state.label, t.common.word(state.label));
  return {
    language,
    zone: siteZone(),
    words: [...words].map(([program, screen]) => `${program}=${screen}`),
  };
}
