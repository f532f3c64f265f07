import { IconFileText } from '@tabler/icons-react';
import { createContext, use, useMemo } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { type Catalogue, fieldLabel, labelFromKey, lookUp } from '@/lib/i18n';
import { useText } from '@/state/language';
import { sharedQuery } from '@/state/sharedQuery';
import { useHiddenModules } from '@/state/modules';
import { type KindConfig, type KindTexts, standardRoutes } from './feature';

/** The kind configurations of all features, collected by src/app/features.ts. */
export const KindsContext = createContext<readonly KindConfig[]>([]);

/** Returns the configuration for a kind that no feature registers, which uses the generic screens. */
export function genericKindConfig(kind: string, label: string, plural = label): KindConfig {
  const texts = (t: Catalogue): KindTexts =>
    lookUp<KindTexts>(t.kinds, kind) ?? {
      singular: t.term(label),
      plural: t.term(plural),
      create: t.record.newOf({ kind: t.term(label) }),
      emptyTitle: t.records.noneOf({ kinds: t.term(plural) }),
    };
  return { kind, icon: IconFileText, texts, ...standardRoutes(`/records/${kind}`) };
}

/** Returns the configuration that a feature registered for a kind. */
export function useKindConfig(kind: string): KindConfig | undefined {
  return use(KindsContext).find((config) => config.kind === kind);
}

/** Reports whether each record of a kind has a page. Internal kinds are only shown as part of another record. */
export const hasOwnPage = (config: KindConfig): boolean => config.page.includes('$id');

/** Returns a function that builds the path of a record's page. */
export function useRecordPath(): (record: { kind: string; id: string }) => string {
  const shown = use(KindsContext);
  return ({ kind, id }) =>
    (shown.find((config) => config.kind === kind) ?? genericKindConfig(kind, kind)).page.replace('$id', id);
}

export interface ResolvedKind extends KindConfig {
  /** the server's definition of the kind; undefined while loading */
  detail: KindDetail | undefined;
  /** no feature registers the kind */
  generic: boolean;
  /** its module is switched off */
  isHidden: boolean;
}

const useKindDetails = sharedQuery(queries.kinds());

/** The fields that only make sense with a module, although they refer to none of its kinds. */
const moduleFields: Readonly<Record<string, readonly string[]>> = {
  field_service: ['visit_start', 'visit_end'],
  continuity: ['major'],
  finance: ['life_months', 'rest_value', 'sold_for'],
};

/** Returns the optional fields of a kind that belong to a module that is switched off. Screens show them only if they have a value. */
export function useHiddenFields(name: string): string[] {
  const { keys, kinds } = useHiddenModules();
  const detail = useKindDetails()?.find((kind) => kind.name === name);
  if (detail === undefined || kinds.includes(name)) return [];
  const named = keys.flatMap((key) => moduleFields[key] ?? []);
  return detail.fields
    .filter((field) => kinds.includes(field.target ?? '') || named.includes(field.name))
    .filter((field) => !field.required && !detail.asked.includes(field.name))
    .map((field) => field.name);
}

/** Returns all record kinds: those of the features in sidebar order, then the server's other kinds. */
export function useAllKinds(): readonly ResolvedKind[] {
  const shown = use(KindsContext);
  const data = useKindDetails();
  const hidden = useHiddenModules().kinds;
  return useMemo(() => {
    const details = data ?? [];
    const others = details.filter((detail) => !shown.some((config) => config.kind === detail.name));
    return [
      ...shown.map((config) => ({
        ...config,
        detail: details.find(({ name }) => name === config.kind),
        generic: false,
        isHidden: hidden.includes(config.kind),
      })),
      ...others.map((detail) => ({
        ...genericKindConfig(detail.name, detail.label, detail.many),
        detail,
        generic: true,
        isHidden: hidden.includes(detail.name),
      })),
    ];
  }, [shown, data, hidden]);
}

/** Returns a kind's configuration and definition. An unknown kind gets the generic configuration and no definition. */
export function useKind(name: string): ResolvedKind {
  const config = useKindConfig(name);
  const detail = useKindDetails()?.find((kind) => kind.name === name);
  const isHidden = useHiddenModules().kinds.includes(name);
  return useMemo(
    () => ({
      ...(config ?? genericKindConfig(name, detail?.label ?? name, detail?.many)),
      detail,
      generic: config === undefined,
      isHidden,
    }),
    [name, config, detail, isHidden],
  );
}

/** Returns a function that finds the label of a field that is only known by its name, in whichever kind has it. */
export function useFieldLabelByName(): (name: string) => string {
  const t = useText();
  const fields = useKindDetails()?.flatMap((kind) => kind.fields) ?? [];
  return (name) => fieldLabel(t, fields.find((field) => field.name === name)?.label ?? labelFromKey(t, name));
}

/**
 * Reports whether a kind has a creation form and the user may create its records. The permission is assumed while the
 * kind's definition is loading, because the server enforces it.
 */
export function mayCreate({ form, detail, isHidden }: ResolvedKind): boolean {
  return form !== undefined && !isHidden && detail?.may.create !== false;
}

/** Returns the kinds that can be imported from a spreadsheet. */
export function useImportableKinds(): readonly ResolvedKind[] {
  return useAllKinds().filter((kind) => !kind.isHidden && (kind.imported === true || kind.detail?.may.import === true));
}
