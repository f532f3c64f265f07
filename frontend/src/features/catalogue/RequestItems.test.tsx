import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { ana, makeTicket, mockApi, renderWithProviders } from '@test/world';
import { RequestScreen } from './RequestItems';

afterEach(() => {
  vi.unstubAllGlobals();
});

const requiredIn = (category: string) => ({ required: true, shownWhen: [{ field: 'category', values: [category] }] });

it('asks for the required custom fields that apply to the request', async () => {
  const requests = mockApi({
    'GET /me': { person: ana, site: 'LYO', may: {} },
    'GET /forms': {
      forms: [{ key: 'mouse', label: 'Mouse', questions: [], approvers: [], presets: { category: 'hardware' } }],
    },
    'GET /tickets/form': {
      fields: [
        { name: 'own_budget', label: 'Budget code', type: 'text', ...requiredIn('hardware') },
        { name: 'own_licence', label: 'Licence', type: 'text', ...requiredIn('software') },
        { name: 'own_urgent', label: 'Express', type: 'flag', required: true },
      ],
    },
    'POST /forms/mouse/check': { asked: [], wrong: {}, price: '', approvers: [] },
    'POST /forms/mouse/request': makeTicket(),
  });
  const sent = () => requests.filter(({ path }) => path === '/forms/mouse/request').map(({ body }) => body);
  await renderWithProviders(<RequestScreen service="s1" form="mouse" />);
  const input = await screen.findByLabelText(/Budget code/);
  expect(screen.queryByLabelText(/Licence/)).toBeNull();
  await userEvent.type(input, '{Enter}');
  await waitFor(() => expect(input).toBeInvalid());
  expect(sent()).toEqual([]);
  await userEvent.type(input, 'B-1{Enter}');
  await waitFor(() => expect(sent()).toMatchObject([{ fields: { own_budget: 'B-1', own_urgent: false } }]));
});
