import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { ana, mockApi, renderWithProviders } from '@test/world';
import { AnswerQuestions } from './AnswerQuestions';

afterEach(() => {
  vi.unstubAllGlobals();
});

it('asks for the answers that a request lacks', async () => {
  const questions = ['Model', 'Room'].map((key) => ({ key, label: key, type: 'text', required: true }));
  const requests = mockApi({
    'GET /me': { person: ana, may: { 'ticket.edit': true } },
    'GET /tickets/r/answers': { form: { key: 'headset', questions }, answers: { Model: 'USB' } },
    'POST /forms/headset/check': { asked: ['Model', 'Room'], wrong: {}, approvers: [] },
    'POST /tickets/r/answers': { id: 'r' },
  });
  await renderWithProviders(<AnswerQuestions id="r" />);
  await userEvent.click(await screen.findByRole('button', { name: 'Answer questions' }));
  expect(await screen.findByLabelText(/Model/)).toHaveValue('USB');
  await userEvent.type(screen.getByLabelText(/Room/), '7');
  await userEvent.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => {
    expect(screen.queryByRole('dialog')).toBeNull();
  });
  expect(requests).toContainEqual({ method: 'POST', path: '/tickets/r/answers', body: { answers: { Room: '7' } } });
});
