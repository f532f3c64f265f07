import { Tabs } from '@mantine/core';
import { useNavigate, useRouterState } from '@tanstack/react-router';
import { parseSearch, firstParam } from '@/lib/search';
import { useText } from '@/state/language';
import { parsePeopleKind, peopleKinds } from './peopleKinds';

/** Switches between the lists of people, teams and sites, which share one navigation entry. */
export function PeopleTabs() {
  const t = useText();
  const navigate = useNavigate();
  const kindParam = useRouterState({ select: ({ location }) => firstParam(parseSearch(location.searchStr)['kind']) });
  return (
    <Tabs
      value={parsePeopleKind(kindParam)}
      onChange={(next) => {
        const kind = parsePeopleKind(next ?? '');
        void navigate({ to: '/people', search: kind === 'person' ? {} : { kind } });
      }}
    >
      <Tabs.List px="md" aria-label={t.people.list}>
        {peopleKinds.map((kind) => (
          <Tabs.Tab key={kind} value={kind}>
            {t.people[kind]}
          </Tabs.Tab>
        ))}
      </Tabs.List>
    </Tabs>
  );
}
