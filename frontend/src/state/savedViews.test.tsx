import { screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { ana, mia, mockApi, renderWithProviders } from '@test/world';
import { useSavedViews } from './savedViews';

afterEach(() => {
  vi.unstubAllGlobals();
});

function Titles() {
  return <p>{useSavedViews()?.map((view) => view.title)}</p>;
}

it("finds a user's view behind a full page of other people's personal views", async () => {
  const view = (title: string, createdBy: unknown) => ({
    id: title,
    title,
    createdBy,
    team: null,
    values: { for: 'person' },
  });
  const views = [...Array.from({ length: 200 }, (_, i) => view(`A${String(i)}`, mia)), view('Mine', ana)];
  mockApi({ 'GET /me': { person: ana } });
  const otherRequests = fetch;
  vi.stubGlobal('fetch', (address: string, options: RequestInit) => {
    const { pathname, searchParams } = new URL(address, 'http://localhost');
    if (!pathname.endsWith('/records')) return otherRequests(address, options);
    const records = views.slice(Number(searchParams.get('offset'))).slice(0, Number(searchParams.get('limit')));
    return Promise.resolve(new Response(JSON.stringify({ records, total: views.length })));
  });
  await renderWithProviders(<Titles />);
  expect(await screen.findByText('Mine')).toBeVisible();
});
