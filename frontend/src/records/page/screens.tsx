import { IconFileUnknown } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Navigate, useNavigate } from '@tanstack/react-router';
import { type ComponentType, type ReactNode, useMemo } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { Language, Words } from '@/lib/i18n';
import { readRecordQuery, recordParams, usualStart } from '@/lib/recordQuery';
import { formatSearch } from '@/lib/search';
import { useLanguage, useText } from '@/state/language';
import { CreateForm } from '../form/CreateForm';
import type { Screen, ScreenProps, ShownKind } from '../feature';
import { type KnownKind, mayCreate, newOf, useKind, usePathOf } from '../kinds';
import { Page } from '@/ui/page';
import { chosenColumns } from '../list/columns';
import type { Listing } from '../list/listDefinition';
import { RecordsScreen } from '../list/RecordsScreen';
import { Empty, Loaded } from '@/ui/states';
import { formFields } from '../form/formFields';
import { RecordScreen } from './RecordScreen';

interface OwnScreens {
  /** what the list is called, where that is not what its records are */
  title?: Words;
  list?: ComponentType<ScreenProps>;
  page?: ComponentType<{ id: string }>;
  form?: ComponentType;
}

/** The screens that records of every kind have, at the addresses of one. A feature puts its own in place of those that it does otherwise. */
export function recordScreens({ kind, list, page, form }: ShownKind, own: OwnScreens = {}): Screen[] {
  const { page: Own, form: OwnForm } = own;
  return [
    { path: list.to, show: own.list ?? ((props) => <ListOf kind={kind} title={own.title} {...props} />) },
    ...(form === undefined
      ? []
      : [{ path: form.to, show: () => (OwnForm === undefined ? <NewOf kind={kind} /> : <OwnForm />) }]),
    {
      path: page,
      show: ({ params: { id = '' } }) => (Own === undefined ? <RecordScreen kind={kind} id={id} /> : <Own id={id} />),
    },
  ];
}

/** The same for all kinds that no feature shows. Whoever comes here with another one is led to where it is. */
export const otherScreens: Screen[] = [
  {
    path: '/records/$kind',
    show: (props) => (
      <Other kind={props.params['kind']} elsewhere={(kind) => kind.list}>
        {(kind) => <ListOf kind={kind} {...props} />}
      </Other>
    ),
  },
  {
    path: '/records/$kind/new',
    show: ({ params }) => (
      <Other kind={params['kind']} elsewhere={(kind) => kind.form ?? kind.list}>
        {(kind) => <NewOf kind={kind} />}
      </Other>
    ),
  },
  {
    path: '/records/$kind/$id',
    show: ({ params }) => (
      <Other kind={params['kind']} elsewhere={(kind) => ({ to: kind.page.replace('$id', params['id'] ?? '') })}>
        {(kind) => <RecordScreen kind={kind} id={params['id'] ?? ''} />}
      </Other>
    ),
  },
];

interface OtherProps {
  kind: string | undefined;
  elsewhere: (kind: ShownKind) => ShownKind['list'];
  children: (kind: string) => ReactNode;
}

function Other({ kind: name = '', elsewhere, children }: OtherProps) {
  const kind = useKind(name);
  if (kind.plain) return children(name);
  const { to, search = {} } = elsewhere(kind);
  return <Navigate to={to} search={search} replace />;
}

/** Shows something once the program has said what it knows of a kind. */
function Known({
  kind: name,
  children,
}: {
  kind: string;
  children: (kind: KnownKind, detail: KindDetail) => ReactNode;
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

type ListProps = Pick<ScreenProps, 'search' | 'setSearch'> & { title?: Words | undefined };

/** The list of a kind, at the address that it has. */
export function ListOf({ kind: name, ...address }: ListProps & { kind: string }) {
  return <Known kind={name}>{(kind, detail) => <KnownList kind={kind} detail={detail} {...address} />}</Known>;
}

function KnownList({
  kind,
  detail,
  title = kind.many,
  search,
  setSearch,
}: ListProps & { kind: KnownKind; detail: KindDetail }) {
  const language = useLanguage();
  const navigate = useNavigate();
  const { form, list, start = usualStart } = kind;
  const listing = useMemo(() => listingOf(kind, detail, language), [kind, detail, language]);
  return (
    <RecordsScreen
      title={title[language]}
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

/** What a feature says of a list, with the words that follow from what its kind is called. */
function listingOf(kind: KnownKind, detail: KindDetail, language: Language): Listing {
  const { columns, empty, list, start, byState, filters, beside, head, card } = kind;
  return {
    kinds: [kind.kind],
    address: `${list.to}${formatSearch(list.search ?? {})}`,
    words: (t) => ({
      newOne: newOf(t, language, kind),
      emptyTitle: t.records.noneOf(kind.many[language]),
      ...(empty === undefined ? {} : { emptyHint: empty[language] }),
    }),
    ...(columns === undefined ? {} : { columns: (t) => chosenColumns(t, language, detail, columns) }),
    start,
    byState,
    filters,
    beside,
    head,
    card,
  };
}

function NewOf({ kind: name }: { kind: string }) {
  const t = useText();
  const language = useLanguage();
  const navigate = useNavigate();
  const pathOf = usePathOf();
  return (
    <Known kind={name}>
      {(kind, detail) => {
        const { apart = [], asks, initial = {}, paired = [] } = kind;
        const asked = { ...detail, fields: detail.fields.filter(({ name }) => !apart.includes(name)) };
        const { required, ...usual } = formFields(asked);
        const all = [...usual.first, ...usual.more];
        const counters = detail.fields.filter(({ rule }) => rule === 'counter').map(({ name }) => name);
        const first = asks?.filter((name) => all.includes(name) || counters.includes(name)) ?? usual.first;
        const more = all.filter((name) => !first.includes(name));
        return (
          <Page title={newOf(t, language, kind)} narrow>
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
    </Known>
  );
}
