import { IconBuilding, IconUser, IconUsers, type Icon } from '@tabler/icons-react';
import type { Catalogue } from '@/lib/i18n';
import { firstParam } from '@/lib/search';
import type { Feature, RowProps, ScreenProps, KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { Initials } from '@/ui/badges';
import { KindList } from '@/records/page/screens';
import { parsePeopleKind, type PeopleKind } from './peopleKinds';

const { NewPersonScreen, PeopleTabs, PersonScreen, SitesScreen } = lazyComponents(() => import('./components'));

const peopleLabel = (t: Catalogue) => t.navigation.people;

/** Returns the routes and list settings that people, teams and sites have in common. */
const definePeopleKind = (kind: PeopleKind, icon: Icon) =>
  ({
    kind,
    icon,
    texts: (t) => t.kinds[kind],
    list: { to: '/people', ...(kind === 'person' ? {} : { search: { kind } }) },
    page: `/people/${kind}/$id`,
    form: { to: `/people/${kind}/new` },
    start: { view: 'all', sort: 'title' },
    listHeader: PeopleTabs,
  }) satisfies KindConfig;

export const people: Feature = {
  kinds: [
    {
      ...definePeopleKind('person', IconUser),
      inNewMenu: true,
      columns: ['title', 'team', 'roles', 'site', 'changedAt'],
      rowIcon: Avatar,
      imported: true,
    },
    {
      ...definePeopleKind('team', IconUsers),
      inNewMenu: true,
      columns: ['title', 'members', 'site', 'changedAt'],
    },
    {
      ...definePeopleKind('site', IconBuilding),
      columns: ['title', 'code', 'zone', 'changedAt'],
    },
  ],
  navEntries: [
    {
      to: '/sites',
      subLists: ['/people/site'],
      label: (t) => t.kinds.site.plural,
      synonyms: (t) => t.sites.synonyms,
      icon: IconBuilding,
      group: 'serviceDesk',
      usedWith: ['ticket.edit'],
      needsSeveralSites: true,
    },
    {
      to: '/people',
      label: peopleLabel,
      about: (t) => t.administration.about.people,
      synonyms: (t) => t.synonyms.screens.people,
      icon: IconUsers,
      group: 'organisation',
      key: 'p',
    },
  ],
  screens: [
    { path: '/people', show: PeopleList },
    { path: '/sites', show: SitesScreen },
    { path: '/people/$kind/new', show: ({ params }) => <NewPersonScreen kind={parsePeopleKind(params['kind'])} /> },
    {
      path: '/people/$kind/$id',
      show: ({ params }) => <PersonScreen kind={parsePeopleKind(params['kind'])} id={params['id'] ?? ''} />,
    },
  ],
};

/** Shows the initials of the person in a list row. */
function Avatar({ row }: RowProps) {
  return <Initials name={row.title} />;
}

/** Lists people, teams or sites, depending on the `kind` parameter of the URL. */
function PeopleList(props: ScreenProps) {
  const kind = parsePeopleKind(firstParam(props.search['kind']));
  return <KindList key={kind} kind={kind} {...props} />;
}
