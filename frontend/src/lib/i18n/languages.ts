/** The tag of a folder in build/locales, such as "de". */
export type Language = string;

/** The language in which messages are written first. It stands in for any message that a translation lacks. */
export const sourceLanguage: Language = 'en';

/** Selects generated messages for tests. A text that appears without their accents and brackets was not passed through the translations. */
export const pseudoLanguage: Language = 'en-XA';

/** Groups the result of `import.meta.glob` over build/locales by language, and each language's files by name without the extension. */
export function filesByLanguage<T>(files: Record<string, T>): ReadonlyMap<Language, Readonly<Record<string, T>>> {
  const grouped = new Map<Language, Record<string, T>>();
  for (const [path, content] of Object.entries(files)) {
    const [, language = '', name = ''] = /\/locales\/([^/]+)\/(?:.*\/)?([^/]+)\.json$/.exec(path) ?? [];
    const group = grouped.get(language) ?? {};
    group[name] = content;
    grouped.set(language, group);
  }
  return grouped;
}

const names = filesByLanguage(
  import.meta.glob<{ name: string }>('../../../../build/locales/*/language.json', { eager: true, import: 'default' }),
);

/** The available languages, the source language first, each with its name in that language. */
export const languages: readonly { tag: Language; name: string }[] = [...names]
  .map(([tag, files]) => ({ tag, name: files['language']?.name ?? tag }))
  .sort((a, b) => Number(b.tag === sourceLanguage) - Number(a.tag === sourceLanguage));

const primarySubtag = (tag: string): string => tag.toLowerCase().replace(/-.*/, '');

/** Returns the available language for the first of the preferred tags that has one, or the source language. */
export function matchLanguage(preferred: readonly string[]): Language {
  for (const wanted of preferred) {
    if (wanted === pseudoLanguage) return pseudoLanguage;
    const found =
      languages.find(({ tag }) => tag.toLowerCase() === wanted.toLowerCase()) ??
      languages.find(({ tag }) => primarySubtag(tag) === primarySubtag(wanted));
    if (found !== undefined) return found.tag;
  }
  return sourceLanguage;
}

const validity = new Map<string, boolean>();

/**
 * Reports whether Intl accepts a locale tag, and caches the answer. Some systems report tags such as "en-US@posix", for which every
 * formatter would throw.
 */
function isValidLocale(tag: string): boolean {
  if (!validity.has(tag)) {
    try {
      validity.set(tag, Intl.getCanonicalLocales(tag).length > 0);
    } catch {
      validity.set(tag, false);
    }
  }
  return validity.get(tag) === true;
}

/** The results of `formatLocale`, which runs for every date on a screen. The browser replaces its list when the preferences change. */
const localesByPreference = new WeakMap<readonly string[], Map<Language, string>>();

/** Returns the locale for dates, times and numbers: the system's first one in the interface's language, such as "en-GB" for "en". */
export function formatLocale(language: Language): string {
  const preferred = navigator.languages;
  const known = localesByPreference.get(preferred) ?? new Map<Language, string>();
  const locale =
    known.get(language) ?? preferred.find((tag) => primarySubtag(tag) === language && isValidLocale(tag)) ?? language;
  localesByPreference.set(preferred, known.set(language, locale));
  return locale;
}
