import { QueryClientProvider, queryOptions, useQuery } from '@tanstack/react-query';
import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from '@tanstack/react-router';
import { act, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { useEffect, useState } from 'react';
import { expect, it } from 'vitest';
import { newQueryClient } from '@/bridge/queryClient';
import { formatSearch, parseSearch } from '@/lib/search';
import type { ScreenProps, ScreenRoute } from '@/records/feature';
import { expectedScreen, usePrerenderQuery } from '@/state/expectedScreen';
import { ScreenOutlet } from './ScreenOutlet';

/** Opens note 1 of an application whose only screen is prerendered, and records what its instances do. */
async function openNotes() {
  const rendered: string[] = [];
  const opened: string[] = [];
  let instances = 0;
  const note = (id: string) => queryOptions({ queryKey: ['note', id], queryFn: () => Promise.resolve(`Note ${id}`) });
  function Title({ id, instance }: { id: string; instance: number }) {
    const { data } = useQuery(note(id));
    if (data !== undefined) rendered.push(`${data}, instance ${String(instance)}`);
    return <h1 data-instance={instance}>{data}</h1>;
  }
  function Note({ params: { id = '' } }: ScreenProps) {
    usePrerenderQuery(note(id));
    const [instance] = useState(() => ++instances);
    useEffect(() => void opened.push(id), [id]);
    return <Title id={id} instance={instance} />;
  }
  const routes: ScreenRoute[] = [{ path: '/notes/$id', show: Note, prerender: true }];
  const root = createRootRoute({ component: () => <ScreenOutlet prerendered={routes} /> });
  const router = createRouter({
    routeTree: root.addChildren([createRoute({ getParentRoute: () => root, path: '/notes/$id' })]),
    history: createMemoryHistory({ initialEntries: ['/notes/1'] }),
    parseSearch,
    stringifySearch: formatSearch,
  });
  const client = newQueryClient();
  render(
    <QueryClientProvider client={client}>
      <RouterProvider router={router} />
    </QueryClientProvider>,
  );
  await screen.findByText('Note 1');
  return {
    client,
    opened,
    rendered,
    /** Returns the number of the instance that was rendered ahead. */
    async pointAt(id: string) {
      await act(() => Promise.resolve().then(() => void expectedScreen.set({ to: `/notes/${id}` })));
      await waitFor(() => {
        expect(rendered.at(-1)).toContain(`Note ${id}`);
      });
      return String(instances);
    },
    /** Returns the number of the instance that is shown. */
    async open(id: string, search = '') {
      await act(() => router.navigate({ href: `/notes/${id}${search}` }));
      return (await screen.findByText(`Note ${id}`)).dataset['instance'];
    },
  };
}

it('renders the expected screen outside the document and without effects, and shows that copy when it is opened', async () => {
  const notes = await openNotes();
  const ahead = await notes.pointAt('2');
  expect(screen.queryByText('Note 2')).toBeNull();
  expect(notes.opened).toEqual(['1']);
  expect(await notes.open('2')).toBe(ahead);
  expect(screen.getByText('Note 2')).toBeVisible();
  expect(screen.queryByText('Note 1')).toBeNull();
  expect(notes.opened).toEqual(['1', '2']);
});

it('keeps a screen while its query changes, and starts it afresh on the next visit', async () => {
  const notes = await openNotes();
  const ahead = await notes.pointAt('2');
  await notes.open('2');
  expect(await notes.open('2', '?sort=title')).toBe(ahead);
  await notes.open('1');
  expect(await notes.open('2')).not.toBe(ahead);
});

it('does not use a copy that was rendered for another query', async () => {
  const notes = await openNotes();
  const ahead = await notes.pointAt('2');
  expect(await notes.open('2', '?focus=title')).not.toBe(ahead);
});

it('discards the copy when cached data is dropped, as after an erasure', async () => {
  const notes = await openNotes();
  const ahead = await notes.pointAt('2');
  act(() => {
    notes.client.removeQueries({ queryKey: ['note', '2'] });
  });
  expect(await notes.open('2')).not.toBe(ahead);
});

it.each(['pointerOver', 'focusIn'] as const)('renders the screen of any link ahead after %s', async (event) => {
  const notes = await openNotes();
  render(<a href="/notes/3?sort=title">Third</a>);
  await act(async () => {
    const announced = new Promise<void>((resolve) => void expectedScreen.subscribe(resolve));
    fireEvent[event](screen.getByText('Third'));
    await announced;
  });
  await waitFor(() => {
    expect(notes.rendered.at(-1)).toContain('Note 3');
  });
  const ahead = notes.rendered.at(-1);
  expect(`Note 3, instance ${String(await notes.open('3', '?sort=title'))}`).toBe(ahead);
});
