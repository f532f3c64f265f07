import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { Language } from '@/lib/i18n';
import { get } from './http';

export const helpQueries = {
  pages: (language: Language, q: string) =>
    queryOptions({
      queryKey: ['manual', 'pages', language, q],
      queryFn: ({ signal }) => get('/manual', { query: { language, q }, signal }),
      placeholderData: keepPreviousData,
    }),
  page: (language: Language, name: string) =>
    queryOptions({
      queryKey: ['manual', 'page', language, name],
      queryFn: ({ signal }) => get('/manual/{name}', { path: { name }, query: { language }, signal }),
    }),
};

export const helpApi = {
  diagnostics: () => get('/diagnostics'),
};
