import { expect, it } from 'vitest';
import { mockApi } from '@test/world';
import { keys } from '@/bridge/keys';
import { newQueryClient } from '@/bridge/queryClient';
import { prefetchStartQueries } from './startQueries';

it.each([
  [{ enabled: false, required: false }, 5, true],
  [{ enabled: false, required: true }, 2, undefined],
  [{ enabled: true, required: false, user: 'p-ana' }, 2, undefined],
])('loads the drafts ahead only where nobody signs in: %o', async (signIn, requestCount, hasDrafts) => {
  const requests = mockApi({
    'GET /sign-in': signIn,
    'GET /prefs': { language: 'en' },
    'GET /setup': { ready: true },
    'GET /drafts': { drafts: [] },
    'GET /opened': { records: [] },
  });
  const client = newQueryClient();
  await prefetchStartQueries(client);
  expect(requests).toHaveLength(requestCount);
  expect(client.getQueryData(keys.kept)).toBe(hasDrafts);
});
