import { IconFileText } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { createContext, use, useMemo } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { Catalogue, Language } from '@/lib/i18n';
import { kindWords } from '@/lib/i18n/kindLabels';
import { below, type ShownKind } from './feature';

/** The kinds that features show, as src/app/features.ts collects them. */
export const KindsContext = createContext<readonly ShownKind[]>([]);

/** A kind that no feature shows: it has the screens that all kinds have. */
export function plainKind(kind: string, label: string, many = label): ShownKind {
  const said = { one: { en: label, de: label }, many: { en: many, de: many } };
  return { kind, icon: IconFileText, ...(kindWords[kind] ?? said), ...below(`/records/${kind}`) };
}

/** What a feature says of a kind. */
export function useShownKind(kind: string): ShownKind | undefined {
  return use(KindsContext).find((one) => one.kind === kind);
}

/** Where a record is shown. */
export function usePathOf(): (record: { kind: string; id: string }) => string {
  const shown = use(KindsContext);
  return ({ kind, id }) => (shown.find((one) => one.kind === kind) ?? plainKind(kind, kind)).page.replace('$id', id);
}

export interface KnownKind extends ShownKind {
  /** what the program says of it; undefined until it is known */
  detail: KindDetail | undefined;
  /** no feature shows it */
  plain: boolean;
}

/** All kinds of records: those of the features in the order of the sidebar, then the others that the program has. */
export function useAllKinds(): readonly KnownKind[] {
  const shown = use(KindsContext);
  const { data } = useQuery(queries.kinds());
  return useMemo(() => {
    const details = data ?? [];
    const others = details.filter((detail) => !shown.some((one) => one.kind === detail.name));
    return [
      ...shown.map((one) => ({ ...one, detail: details.find(({ name }) => name === one.kind), plain: false })),
      ...others.map((detail) => ({ ...plainKind(detail.name, detail.label, detail.many), detail, plain: true })),
    ];
  }, [shown, data]);
}

export function useKind(name: string): KnownKind {
  const found = useAllKinds().find((one) => one.kind === name);
  return found ?? { ...plainKind(name, name), detail: undefined, plain: true };
}

/** What people call making another one. */
export const newOf = (t: Catalogue, language: Language, { newOne, one }: ShownKind): string =>
  newOne?.[language] ?? t.record.newOf(one[language]);

/** Whether this person may write a new one; until it is known, yes, because the program decides anyway. */
export function mayCreate({ form, detail }: KnownKind): boolean {
  return form !== undefined && detail?.may.create !== false;
}

/** The kinds that tables can be brought in as. */
export function useImportedKinds(): readonly KnownKind[] {
  return useAllKinds().filter((kind) => kind.imported === true || kind.detail?.may.import === true);
}
