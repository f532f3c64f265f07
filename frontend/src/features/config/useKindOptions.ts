import { compareNames } from '@/lib/collation';
import { hasOwnPage, type ResolvedKind, useAllKinds } from '@/records/kinds';
import { useText } from '@/state/language';

/** Returns the options of a record type picker in alphabetical order, without the internal kinds that people never open. */
export function useKindOptions(isOffered: (kind: ResolvedKind) => boolean, form: 'singular' | 'plural') {
  const t = useText();
  return useAllKinds()
    .filter(({ isHidden }) => !isHidden)
    .filter((kind) => hasOwnPage(kind) && isOffered(kind))
    .map(({ kind, texts }) => ({ value: kind, label: texts(t)[form] }))
    .sort((a, b) => compareNames(a.label, b.label));
}
