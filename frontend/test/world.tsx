import { MantineProvider } from '@mantine/core';
import { type QueryClient, QueryClientProvider } from '@tanstack/react-query';
import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from '@tanstack/react-router';
import { render, type RenderResult } from '@testing-library/react';
import type { ReactNode } from 'react';
import { vi } from 'vitest';
import { kindConfigs } from '@/app/features';
import { newQueryClient } from '@/bridge/queryClient';
import type { FieldView, RecordView, TicketView } from '@/bridge/api.gen';
import { labelFromKey, type Language, textsIn } from '@/lib/i18n';
import { LanguageContext } from '@/state/language';
import { KindsContext } from '../src/records/kinds';
import { theme } from '@/ui/theme';

export interface RecordedRequest {
  method: string;
  path: string;
  body: unknown;
}

/**
 * Mocks the API with responses keyed by "METHOD /path". A value is sent as JSON, a function is called, and a Response is used as it is, for
 * errors. Returns the list in which requests are recorded.
 */
export function mockApi(responses: Record<string, unknown>): RecordedRequest[] {
  const requests: RecordedRequest[] = [];
  vi.stubGlobal('fetch', (address: string, options: RequestInit) => {
    const path = new URL(address, 'http://localhost').pathname.replace('/api/v1', '');
    const method = options.method ?? 'GET';
    const key = `${method} ${path}`;
    // Drafts and recently opened records are saved in the background of any test.
    if (['PUT /drafts', 'POST /opened'].includes(key) && !(key in responses))
      return Promise.resolve(new Response('{}'));
    // Leaving a page is reported after a delay, when the next test may have started.
    if (path.endsWith('/presence') && !(key in responses)) return Promise.resolve(new Response('{"people": []}'));
    const request: RecordedRequest = {
      method,
      path,
      body: typeof options.body === 'string' ? JSON.parse(options.body) : undefined,
    };
    requests.push(request);
    if (!(key in responses)) return Promise.resolve(errorResponse(404, 'not_found', `No answer for ${key}.`));
    const found = responses[key];
    const value: unknown =
      typeof found === 'function' ? (found as (asked: RecordedRequest) => unknown)(request) : found;
    return Promise.resolve(value instanceof Response ? value : new Response(JSON.stringify(value)));
  });
  return requests;
}

export function errorResponse(status: number, code: string, detail: string): Response {
  return new Response(JSON.stringify({ title: 'Problem', status, code, detail }), { status });
}

/** Renders a component inside the app's providers and a router. Resolves once the router has loaded. */
export async function renderWithProviders(
  ui: ReactNode,
  options: { language?: Language; at?: string; client?: QueryClient } = {},
): Promise<RenderResult & { client: QueryClient; address: () => string }> {
  const client = options.client ?? newQueryClient();
  client.setDefaultOptions({
    ...client.getDefaultOptions(),
    queries: { ...client.getDefaultOptions().queries, retry: false },
  });
  const root = createRootRoute();
  const here = createRoute({ getParentRoute: () => root, path: '$', component: () => ui });
  const router = createRouter({
    routeTree: root.addChildren([here]),
    history: createMemoryHistory({ initialEntries: [options.at ?? '/here'] }),
  });
  await router.load();
  const rendered = render(
    <QueryClientProvider client={client}>
      <MantineProvider theme={theme} env="test">
        <LanguageContext value={options.language ?? 'en'}>
          <KindsContext value={kindConfigs}>
            <RouterProvider router={router} />
          </KindsContext>
        </LanguageContext>
      </MantineProvider>
    </QueryClientProvider>,
  );
  return { ...rendered, client, address: () => router.state.location.pathname };
}

export const ana = { id: 'p-ana', title: 'Ana Petrović', kind: 'person' };
export const mia = { id: 'p-mia', title: 'Mia Schneider', kind: 'person' };

export function makeField(name: string, part: Partial<FieldView> = {}): FieldView {
  return {
    name,
    label: labelFromKey(textsIn('en'), name),
    type: 'text',
    rule: 'register',
    value: null,
    display: '',
    seen: [`seen-${name}`],
    pending: false,
    conflicts: [],
    by: ana,
    at: '2026-03-10T12:00:00Z',
    ...part,
  };
}

export function makeRecord(fields: FieldView[], part: Partial<RecordView> = {}): RecordView {
  return {
    id: 'r1',
    kind: 'incident',
    space: 'LYO',
    site: 'LYO',
    number: 'INC-LYO-00042',
    provisional: 'INC-LYO-~7F3A',
    title: 'VPN drops',
    archived: false,
    pending: 0,
    createdAt: '2026-03-10T11:00:00Z',
    createdBy: ana,
    changedAt: '2026-03-10T12:00:00Z',
    fields,
    duplicateOf: [],
    ...part,
  };
}

export function makeTicket(part: Partial<TicketView> = {}, fields: FieldView[] = []): TicketView {
  return {
    ...makeRecord([
      makeField('title', { value: 'VPN drops', display: 'VPN drops' }),
      makeField('description', { type: 'markdown', rule: 'text', value: 'Every hour.' }),
      makeField('status', { type: 'choice', rule: 'state', value: 'new', display: 'New' }),
      makeField('assignee', { type: 'ref', value: null }),
      makeField('tags', { rule: 'set', value: ['vpn'] }),
      ...fields,
    ]),
    status: { key: 'new', label: 'New', phase: 'open' },
    next: [],
    priority: { key: '2', label: 'High', reason: 'Impact high, urgency medium.', overridden: false },
    conversation: [],
    parked: [],
    clocks: [],
    ...part,
  };
}

export const meta = {
  kinds: [
    {
      name: 'incident',
      label: 'Incident',
      prefix: 'INC',
      fields: [{ name: 'resolution_text', label: 'Resolution', type: 'markdown', rule: 'register' }],
    },
  ],
  sites: [],
};
