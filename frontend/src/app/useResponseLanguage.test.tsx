import { QueryClientProvider, useQuery } from '@tanstack/react-query';
import { render, screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { get } from '@/bridge/http';
import { newQueryClient } from '@/bridge/queryClient';
import { useResponseLanguage } from './useResponseLanguage';

function Status() {
  return <p>{useQuery({ queryKey: ['status'], queryFn: () => get('/sync') }).data?.sentence}</p>;
}

function Screen({ language }: { language: string }) {
  useResponseLanguage(language);
  return <Status />;
}

it('asks for the language from the first request on, and again when it changes', async () => {
  const fetched = vi.spyOn(globalThis, 'fetch').mockImplementation((_, init) => {
    const sentence = `in ${new Headers(init?.headers).get('Accept-Language') ?? ''}`;
    return Promise.resolve(Response.json({ sentence }));
  });
  const client = newQueryClient();
  const app = (language: string) => (
    <QueryClientProvider client={client}>
      <Screen language={language} />
    </QueryClientProvider>
  );
  const { rerender } = render(app('de'));
  expect(await screen.findByText('in de')).toBeVisible();
  rerender(app('en'));
  expect(await screen.findByText('in en')).toBeVisible();
  expect(fetched).toHaveBeenCalledTimes(2);
});
