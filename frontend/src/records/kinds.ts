import { IconFileText } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { createContext, use, useMemo } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { Catalogue, Language } from '@/lib/i18n';
import { kindWords } from '@/lib/i18n/kindLabels';
import { below, type ShownKind } from './feature';

/** The kind configurations of all features, collected by src/app/features.ts. */
export const KindsContext = createContext<readonly ShownKind[]>([]);

/** Returns the configuration for a kind that no feature registers, which uses the generic screens. */
export function plainKind(kind: string, label: string, many = label): ShownKind {
  const labels = { one: { en: label, de: label }, many: { en: many, de: many } };
  return { kind, icon: IconFileText, ...(kindWords[kind] ?? labels), ...below(`/records/${kind}`) };
}

/** Returns the configuration that a feature registered for a kind. */
export function useShownKind(kind: string): ShownKind | undefined {
  return use(KindsContext).find((one) => one.kind === kind);
}

/** Returns a function that builds the path of a record's page. */
export function usePathOf(): (record: { kind: string; id: string }) => string {
  const shown = use(KindsContext);
  return ({ kind, id }) => (shown.find((one) => one.kind === kind) ?? plainKind(kind, kind)).page.replace('$id', id);
}

export interface KnownKind extends ShownKind {
  /** the server's definition of the kind; undefined while loading */
  detail: KindDetail | undefined;
  /** no feature registers the kind */
  plain: boolean;
}

/** Returns all record kinds: those of the features in sidebar order, then the server's other kinds. */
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

/** Returns the label for creating a record of a kind, such as "New service". */
export const newOf = (t: Catalogue, language: Language, { newOne, one }: ShownKind): string =>
  newOne?.[language] ?? t.record.newOf(one[language]);

/** Reports whether the user may create a record of a kind. True while loading, because the server enforces the permission. */
export function mayCreate({ form, detail }: KnownKind): boolean {
  return form !== undefined && detail?.may.create !== false;
}

/** Returns the kinds that can be imported from a spreadsheet. */
export function useImportedKinds(): readonly KnownKind[] {
  return useAllKinds().filter((kind) => kind.imported === true || kind.detail?.may.import === true);
}
