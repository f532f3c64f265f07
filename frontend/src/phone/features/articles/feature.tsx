import { IconBook } from '@tabler/icons-react';
import { lazy } from 'react';
import type { PhoneFeature } from '../../feature';

export const feature: PhoneFeature = {
  order: 60,
  datasets: ['articles', 'article-titles'],
  screens: {
    '/articles': lazy(async () => ({ default: (await import('./ArticlesScreen')).ArticlesScreen })),
    '/articles/choose': lazy(async () => ({ default: (await import('./ChoiceScreen')).ChoiceScreen })),
    '/articles/:id': lazy(async () => ({ default: (await import('./ArticleScreen')).ArticleScreen })),
  },
  navigation: [{ path: '/articles', label: (t) => t.phoneArticles.title, icon: IconBook }],
};
