import { IconCategory, IconTool } from '@tabler/icons-react';
import type { Feature, NavEntry } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { addressOf, overviewAddress, pages, topicAddress } from './addresses';
import { topics, topicSynonyms } from './topicList';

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

const destinations: readonly Omit<NavEntry, 'icon'>[] = [
  { to: pages.roles, label: (t) => t.roles.matrix, synonyms: (t) => t.roles.synonyms },
  ...topics.map((topic): Omit<NavEntry, 'icon'> => ({
    to: topicAddress(topic),
    label: (t) => t.configTopics[topic.id],
    synonyms: (t) => topicSynonyms(t, topic),
  })),
  { to: pages.automationReview, label: (t) => t.automationReview.title },
  { to: pages.runbooks, label: (t) => t.config.runbooks },
  { to: pages.changes, label: (t) => t.configPages.palette.draft },
  { to: pages.history, label: (t) => t.configPages.palette.history },
  { to: pages.files, label: (t) => t.configPages.palette.files },
];

export const config: Feature = {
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
      usedWith: ['config.publish'],
      key: 'f',
    },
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
