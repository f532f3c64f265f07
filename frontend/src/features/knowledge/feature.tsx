import { IconBook2 } from '@tabler/icons-react';
import type { Catalogue } from '@/lib/i18n';
import { standardKind, type Feature, type KindConfig } from '@/records/feature';
import { ImportDocumentsButton } from '@/records/ImportDocumentsButton';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const { ArticleScreen, NewArticleScreen } = lazyComponents(() => import('./components'));

const articles: KindConfig = {
  ...standardKind('article', IconBook2, '/knowledge'),
  inNewMenu: true,
  columns: ['number', 'title', 'category', 'status', 'changedAt'],
  start: { view: 'all', sort: '-changedAt' },
  byState: true,
  listActions: () => <ImportDocumentsButton />,
};

const knowledgeLabel = (t: Catalogue) => t.navigation.knowledge;

export const knowledge: Feature = {
  module: 'knowledge',
  kinds: [articles],
  navEntries: [
    {
      to: '/knowledge',
      label: knowledgeLabel,
      synonyms: (t) => t.synonyms.screens.knowledge,
      icon: IconBook2,
      group: 'top',
      key: 'k',
    },
  ],
  screens: recordScreens(articles, { title: knowledgeLabel, page: ArticleScreen, form: NewArticleScreen }),
};
