import { IconFileUnknown } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Navigate, useNavigate } from '@tanstack/react-router';
import { type ComponentType, type ReactNode, useMemo } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { Language, Message } from '@/lib/i18n';
import { isId } from '@/lib/ids';
import { readRecordQuery, recordParams, standardListDefaults } from '@/lib/recordQuery';
import { formatSearch } from '@/lib/search';
import { useLanguage, useText } from '@/state/language';
import type { ScreenRoute, ScreenProps, KindConfig } from '../feature';
import { mayCreate, type ResolvedKind, useKind, useRecordPath, useHiddenFields } from '../kinds';
import { LoadedRecord } from '../LoadedRecord';
import { Page } from '@/ui/page';
import { configuredColumns } from '../list/columns';
import type { ListDefinition } from '../list/listDefinition';
import { Empty, Loaded } from '@/ui/states';
import { formFields } from '../form/formFields';
import { lazyComponents } from '../lazyComponents';

const { CreateForm, RecordScreen, RecordsScreen } = lazyComponents(() => import('./components'), { core: true });

interface ScreenOverrides {
  /** the list's title, if it differs from the kind's plural label */
  title?: Message;
  list?: ComponentType<ScreenProps>;
  page?: ComponentType<{ id: string }>;
  form?: ComponentType;
}

/** Returns the list, form and page routes of a kind. A feature can override each of the generic screens. */
export function recordScreens({ kind, list, page, form }: KindConfig, own: ScreenOverrides = {}): ScreenRoute[] {
  const { page: Own, form: OwnForm } = own;
  return [
    {
      path: list.to,
      show: own.list ?? ((props) => <KindList kind={kind} title={own.title} {...props} />),
      prerender: own.list === undefined,
    },
    ...(form === undefined
      ? []
      : [{ path: form.to, show: () => (OwnForm === undefined ? <NewRecordScreen kind={kind} /> : <OwnForm />) }]),
    {
      path: page,
      show: ({ params: { id = '' } }) => (Own === undefined ? <RecordScreen kind={kind} id={id} /> : <Own id={id} />),
    },
  ];
}

/** The routes for kinds that no feature registers. Registered kinds are redirected to their own routes. */
export const genericScreens: ScreenRoute[] = [
  {
    path: '/records/$kind',
    show: (props) =>
      isId(props.params['kind'] ?? '') ? (
        <RecordRedirect id={props.params['kind'] ?? ''} />
      ) : (
        <GenericKindRoute kind={props.params['kind']} redirectTo={(kind) => kind.list}>
          {(kind) => <KindList kind={kind} {...props} />}
        </GenericKindRoute>
      ),
  },
  {
    path: '/records/$kind/new',
    show: ({ params }) => (
      <GenericKindRoute kind={params['kind']} redirectTo={(kind) => kind.form ?? kind.list}>
        {(kind) => <NewRecordScreen kind={kind} />}
      </GenericKindRoute>
    ),
  },
  {
    path: '/records/$kind/$id',
    show: ({ params }) => (
      <GenericKindRoute
        kind={params['kind']}
        redirectTo={(kind) => ({ to: kind.page.replace('$id', params['id'] ?? '') })}
      >
        {(kind) => <RecordScreen kind={kind} id={params['id'] ?? ''} />}
      </GenericKindRoute>
    ),
  },
];

/** Leads from a record's id alone to its page. */
function RecordRedirect({ id }: { id: string }) {
  const pathOf = useRecordPath();
  const query = useQuery(queries.detail(id));
  return <LoadedRecord query={query}>{(record) => <Navigate to={pathOf(record)} replace />}</LoadedRecord>;
}

interface GenericKindRouteProps {
  kind: string | undefined;
  redirectTo: (kind: KindConfig) => KindConfig['list'];
  children: (kind: string) => ReactNode;
}

/** Renders its children for a kind that no feature registers, and redirects any other kind to the route that `redirectTo` returns. */
function GenericKindRoute({ kind: name = '', redirectTo, children }: GenericKindRouteProps) {
  const kind = useKind(name);
  if (kind.generic) return children(name);
  const { to, search = {} } = redirectTo(kind);
  return <Navigate to={to} search={search} replace />;
}

/** Renders its children once the kind's definition has loaded, or an empty state if the kind is unknown. */
function WithKindDefinition({
  kind: name,
  children,
}: {
  kind: string;
  children: (kind: ResolvedKind, detail: KindDetail) => ReactNode;
}) {
  const t = useText();
  const query = useQuery(queries.kinds());
  const kind = useKind(name);
  return (
    <Loaded query={query} screen>
      {() =>
        kind.detail === undefined ? (
          <Empty screen icon={IconFileUnknown} title={t.record.unknown} hint={t.record.unknownHint} />
        ) : (
          children(kind, kind.detail)
        )
      }
    </Loaded>
  );
}

type ListProps = Pick<ScreenProps, 'search' | 'setSearch'> & { title?: Message | undefined };

/** The generic list screen of a kind. */
export function KindList({ kind: name, ...address }: ListProps & { kind: string }) {
  return (
    <WithKindDefinition kind={name}>
      {(kind, detail) => <LoadedKindList kind={kind} detail={detail} {...address} />}
    </WithKindDefinition>
  );
}

/** The list screen of a loaded kind. Its query is kept in the URL, and the create button requires permission. */
function LoadedKindList({
  kind,
  detail,
  title,
  search,
  setSearch,
}: ListProps & { kind: ResolvedKind; detail: KindDetail }) {
  const t = useText();
  const language = useLanguage();
  const navigate = useNavigate();
  const { form, list, start = standardListDefaults } = kind;
  const listing = useMemo(() => buildListDefinition(kind, detail, language), [kind, detail, language]);
  return (
    <RecordsScreen
      title={title?.(t) ?? kind.texts(t).plural}
      listing={listing}
      query={readRecordQuery(search, {}, start)}
      onQuery={(next) => {
        setSearch({ ...list.search, ...recordParams(next, {}, start) });
      }}
      {...(form !== undefined && mayCreate(kind)
        ? { create: () => void navigate({ to: form.to, search: form.search ?? {} }) }
        : {})}
    />
  );
}

/** Builds a list definition from a kind's configuration and labels. */
function buildListDefinition(kind: ResolvedKind, detail: KindDetail, language: Language): ListDefinition {
  const { columns, extraColumns, viewColumns, list, start, byState, filters, listActions, listHeader, card } = kind;
  return {
    kinds: [kind.kind],
    address: `${list.to}${formatSearch(list.search ?? {})}`,
    labels: (t) => {
      const { create, emptyTitle, emptyHint = t.records.emptyHint } = kind.texts(t);
      return { newOne: create, emptyTitle, emptyHint };
    },
    ...(columns === undefined
      ? {}
      : {
          columns: (t, _, view) =>
            configuredColumns(t, language, detail, viewColumns?.[view] ?? columns, extraColumns?.(t)),
        }),
    start,
    byState,
    filters,
    listActions,
    listHeader,
    card,
  };
}

/** The generic creation screen of a kind. It opens the new record afterwards, and shows a notice if the user may not create one. */
function NewRecordScreen({ kind: name }: { kind: string }) {
  const t = useText();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const hiddenFields = useHiddenFields(name);
  return (
    <WithKindDefinition kind={name}>
      {(kind, detail) => {
        const { sectionFields = [], formFields: configuredFields, initial = {}, paired = [] } = kind;
        const asked = {
          ...detail,
          fields: detail.fields.filter(({ name }) => ![...sectionFields, ...hiddenFields].includes(name)),
        };
        const { required, ...defaults } = formFields(asked);
        const all = [...defaults.first, ...defaults.more];
        const counters = detail.fields.filter(({ rule }) => rule === 'counter').map(({ name }) => name);
        const first =
          configuredFields?.filter((name) => all.includes(name) || counters.includes(name)) ?? defaults.first;
        const more = all.filter((name) => !first.includes(name));
        return (
          <Page title={kind.texts(t).create} narrow>
            {mayCreate(kind) ? (
              <CreateForm
                kind={name}
                fields={first}
                more={more}
                initial={initial}
                paired={paired}
                required={required}
                submitLabel={t.record.create}
                onCreated={(record) => void navigate({ to: pathOf(record) })}
                onBack={() => void navigate({ to: kind.list.to, search: kind.list.search ?? {} })}
              />
            ) : (
              <p className="muted">{t.record.notAllowed}</p>
            )}
          </Page>
        );
      }}
    </WithKindDefinition>
  );
}
