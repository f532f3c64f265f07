import { IconBook2 } from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { ArticleScreen, NewArticleScreen } from './ArticleScreen';

const articles: KindConfig = {
  kind: 'article',
  icon: IconBook2,
  singular: { en: 'Article', de: 'Artikel' },
  plural: { en: 'Articles', de: 'Artikel' },
  newLabel: { en: 'New article', de: 'Neuer Artikel' },
  ...standardRoutes('/knowledge'),
  inNewMenu: true,
  columns: ['number', 'title', 'category', 'status', 'changedAt'],
  start: { view: 'all', sort: '-changedAt' },
  byState: true,
  empty: {
    en: 'Write down how you solved something, so that the next person finds it.',
    de: 'Schreiben Sie auf, wie Sie etwas gelöst haben, damit die nächste Person es findet.',
  },
};

const knowledgeLabel = { en: 'Knowledge', de: 'Wissen' };

export const knowledge: Feature = {
  kinds: [articles],
  navEntries: [{ to: '/knowledge', label: knowledgeLabel, icon: IconBook2, key: 'k' }],
  screens: recordScreens(articles, { title: knowledgeLabel, page: ArticleScreen, form: NewArticleScreen }),
};
