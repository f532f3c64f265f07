import { IconBuilding, IconUser, IconUsers, type Icon } from '@tabler/icons-react';
import type { LocalisedText } from '@/lib/i18n';
import { firstParam } from '@/lib/search';
import type { Feature, RowProps, ScreenProps, KindConfig } from '@/records/feature';
import { Initials } from '@/ui/badges';
import { KindList } from '@/records/page/screens';
import { parsePeopleKind, type PeopleKind } from './peopleKinds';
import { PeopleTabs } from './PeopleTabs';
import { NewPersonScreen, PersonScreen } from './PersonScreen';

const peopleLabel = { en: 'People', de: 'Personen' };

const definePeopleKind = (kind: PeopleKind, icon: Icon, one: LocalisedText, many: LocalisedText) =>
  ({
    kind,
    icon,
    singular: one,
    plural: many,
    list: { to: '/people', ...(kind === 'person' ? {} : { search: { kind } }) },
    page: `/people/${kind}/$id`,
    form: { to: `/people/${kind}/new` },
    start: { view: 'all', sort: 'title' },
    listHeader: PeopleTabs,
  }) satisfies KindConfig;

export const people: Feature = {
  kinds: [
    {
      ...definePeopleKind('person', IconUser, { en: 'Person', de: 'Person' }, peopleLabel),
      newLabel: { en: 'New person', de: 'Neue Person' },
      inNewMenu: true,
      columns: ['title', 'team', 'roles', 'site', 'changedAt'],
      rowIcon: Avatar,
      empty: {
        en: 'People you add here can call, work on tickets and own services.',
        de: 'Personen, die Sie hier anlegen, können anrufen, Tickets bearbeiten und Services verantworten.',
      },
      imported: true,
    },
    {
      ...definePeopleKind('team', IconUsers, { en: 'Team', de: 'Team' }, { en: 'Teams', de: 'Teams' }),
      newLabel: { en: 'New team', de: 'Neues Team' },
      inNewMenu: true,
      columns: ['title', 'members', 'site', 'changedAt'],
      empty: {
        en: 'Tickets are handed to teams; each has its members.',
        de: 'Tickets gehen an Teams; jedes hat seine Mitglieder.',
      },
    },
    {
      ...definePeopleKind('site', IconBuilding, { en: 'Site', de: 'Standort' }, { en: 'Sites', de: 'Standorte' }),
      newLabel: { en: 'New site', de: 'Neuer Standort' },
      columns: ['title', 'code', 'zone', 'changedAt'],
      empty: {
        en: 'A site is a place with its own tickets and numbers.',
        de: 'Ein Standort ist ein Ort mit eigenen Tickets und Nummern.',
      },
    },
  ],
  navEntries: [{ to: '/people', label: peopleLabel, icon: IconUsers, key: 'p' }],
  screens: [
    { path: '/people', show: PeopleList },
    { path: '/people/$kind/new', show: ({ params }) => <NewPersonScreen kind={parsePeopleKind(params['kind'])} /> },
    {
      path: '/people/$kind/$id',
      show: ({ params }) => <PersonScreen kind={parsePeopleKind(params['kind'])} id={params['id'] ?? ''} />,
    },
  ],
};

function Avatar({ row }: RowProps) {
  return <Initials name={row.title} />;
}

/** Lists people, teams or sites, depending on the `kind` parameter of the URL. */
function PeopleList(props: ScreenProps) {
  const kind = parsePeopleKind(firstParam(props.search['kind']));
  return <KindList key={kind} kind={kind} {...props} />;
}
