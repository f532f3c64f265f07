import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { Described } from './described';
import { call, to } from './http';

export const helpQueries = {
  pages: (language: string, q: string) =>
    queryOptions({
      queryKey: ['manual', 'pages', language, q],
      queryFn: ({ signal }) => call<Described<'Manual'>>('GET', to('/manual'), { query: { language, q }, signal }),
      placeholderData: keepPreviousData,
    }),
  page: (language: string, name: string) =>
    queryOptions({
      queryKey: ['manual', 'page', language, name],
      queryFn: ({ signal }) =>
        call<Described<'ManualPage'>>('GET', to('/manual/{name}', { name }), { query: { language }, signal }),
    }),
};

export const helpApi = {
  diagnostics: () => call<Described<'Diagnostics'>>('GET', to('/diagnostics')),
};
