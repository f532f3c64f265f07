import { fireEvent, screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import type { ImportDocuments } from '@/bridge/api.gen';
import { mockApi, renderWithProviders } from '@test/world';
import { DocumentOptions } from './DocumentOptions';

async function showOptions(kind: ImportDocuments['kind']) {
  mockApi({});
  const answer = vi.fn<(answers: Record<string, string>) => void>();
  const documents = { kind, importsRestricted: false, replacesNamesakes: false, skipped: [], pages: [] };
  await renderWithProviders(<DocumentOptions documents={{ ...documents, asksForReaders: true }} answer={answer} />);
  return answer;
}

it('asks who may read pages from Confluence, without a preselected answer', async () => {
  const answer = await showOptions('article');
  expect(screen.queryByRole('radio', { checked: true })).toBeNull();
  fireEvent.click(screen.getByRole('radio', { name: /in the portal/ }));
  expect(answer.mock.calls).toEqual([[{ readers: 'portal' }]]);
});

it('does not offer the portal for runbooks', async () => {
  await showOptions('runbook');
  expect(screen.getAllByRole('radio')).toHaveLength(1);
});
