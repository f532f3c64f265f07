import { Tabs } from '@mantine/core';
import { useNavigate, useRouterState } from '@tanstack/react-router';
import { parseSearch, wordOf } from '@/lib/search';
import { useText } from '@/state/language';
import { kindIn, peopleKinds } from './peopleKinds';

/** Switches between the lists of people, teams and sites, which share one navigation entry. */
export function PeopleTabs() {
  const t = useText();
  const navigate = useNavigate();
  const kindParam = useRouterState({ select: ({ location }) => wordOf(parseSearch(location.searchStr)['kind']) });
  return (
    <Tabs
      value={kindIn(kindParam)}
      onChange={(next) => {
        const kind = kindIn(next ?? '');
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
