import { formatLocale } from '@/lib/i18n';
import { hasOwnPage, type ResolvedKind, useAllKinds } from '@/records/kinds';
import { useLanguage, useText } from '@/state/language';

/** Returns the options of a record type picker in alphabetical order, without the internal kinds that people never open. */
export function useKindOptions(isOffered: (kind: ResolvedKind) => boolean, form: 'singular' | 'plural') {
  const t = useText();
  const { compare } = new Intl.Collator(formatLocale(useLanguage()));
  return useAllKinds()
    .filter((kind) => hasOwnPage(kind) && isOffered(kind))
    .map(({ kind, texts }) => ({ value: kind, label: texts(t)[form] }))
    .sort((a, b) => compare(a.label, b.label));
}
