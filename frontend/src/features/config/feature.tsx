import { IconCategory, IconExternalLink, IconLayoutGridAdd, IconPalette, IconTool } from '@tabler/icons-react';
import type { Feature, NavEntry } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { addressOf, overviewAddress, pages, topicAddress } from './addresses';
import { type Topic, topics, topicSynonyms } from './topicList';

const {
  AutomationReviewScreen,
  ChangesScreen,
  FilesScreen,
  HistoryScreen,
  OverviewScreen,
  RolesScreen,
  RunbooksScreen,
  TopicScreen,
} = lazyComponents(() => import('./components'));

const categories = addressOf('categories.yaml').to;

/** The icons of the topics that the Administration page links to. */
const administrationIcons: Partial<Record<Topic['id'], NavEntry['icon']>> = {
  modules: IconLayoutGridAdd,
  branding: IconPalette,
  linkButtons: IconExternalLink,
};

const topicEntry = (topic: Topic): Omit<NavEntry, 'icon'> => ({
  ...(topic.module && { module: topic.module }),
  to: topicAddress(topic),
  label: (t) => t.configTopics[topic.id],
  synonyms: (t) => topicSynonyms(t, topic),
});

const destinations: readonly Omit<NavEntry, 'icon'>[] = [
  { to: pages.roles, label: (t) => t.roles.matrix, synonyms: (t) => t.roles.synonyms },
  ...topics.filter(({ id }) => administrationIcons[id] === undefined).map(topicEntry),
  { to: pages.automationReview, label: (t) => t.automationReview.title },
  // Runbooks are for everybody to read.
  { to: pages.runbooks, label: (t) => t.config.runbooks, needs: ['ticket.create'] },
  { to: pages.changes, label: (t) => t.configPages.palette.draft },
  { to: pages.history, label: (t) => t.configPages.palette.history },
  { to: pages.files, label: (t) => t.configPages.palette.files },
];

export const config: Feature = {
  needs: ['config.publish'],
  kinds: [
    {
      kind: 'repository',
      icon: IconTool,
      texts: (t) => t.kinds.repository,
      list: { to: overviewAddress },
      page: overviewAddress,
    },
    // Imports create categories as records. They are managed together with the configured ones, and have no list or form of their own.
    {
      kind: 'category',
      icon: IconCategory,
      texts: (t) => t.kinds.category,
      list: { to: categories },
      page: categories,
    },
  ],
  navEntries: [
    {
      to: overviewAddress,
      label: (t) => t.navigation.configuration,
      synonyms: (t) => t.synonyms.screens.configuration,
      icon: IconTool,
      group: 'administration',
      about: (t) => t.administration.about.configuration,
      key: 'f',
    },
    ...topics.flatMap((topic): NavEntry[] => {
      const icon = administrationIcons[topic.id];
      return icon === undefined
        ? []
        : [{ ...topicEntry(topic), about: (t) => t.configPages.about[topic.id], icon, group: 'administration' }];
    }),
  ],
  paletteEntries: destinations.map((destination) => ({ ...destination, icon: IconTool })),
  screens: [
    { path: overviewAddress, show: OverviewScreen },
    { path: pages.roles, show: RolesScreen },
    { path: pages.automationReview, show: AutomationReviewScreen },
    { path: pages.changes, show: ChangesScreen },
    { path: pages.history, show: HistoryScreen },
    { path: pages.runbooks, show: RunbooksScreen },
    { path: pages.files, show: FilesScreen },
    { path: '/configuration/$topic', show: TopicScreen },
    { path: '/configuration/$topic/$entry', show: TopicScreen },
    { path: '/configuration/$topic/$folder/$entry', show: TopicScreen },
  ],
};
