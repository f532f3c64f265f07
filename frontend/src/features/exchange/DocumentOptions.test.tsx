import { MantineProvider } from '@mantine/core';
import { fireEvent, render, screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import type { ImportDocuments } from '@/bridge/api.gen';
import { DocumentOptions } from './DocumentOptions';

vi.mock('@/state/metadata', () => ({ useMay: () => true }));

function showOptions(kind: ImportDocuments['kind']) {
  const answer = vi.fn<(answers: Record<string, string>) => void>();
  const documents = { kind, importsRestricted: false, replacesNamesakes: false, skipped: [], pages: [] };
  render(<DocumentOptions documents={{ ...documents, asksForReaders: true }} answer={answer} />, {
    wrapper: MantineProvider,
  });
  return answer;
}

it('asks who may read pages from Confluence, without a preselected answer', () => {
  const answer = showOptions('article');
  expect(screen.queryByRole('radio', { checked: true })).toBeNull();
  fireEvent.click(screen.getByRole('radio', { name: /in the portal/ }));
  expect(answer.mock.calls).toEqual([[{ readers: 'portal' }]]);
});

it('does not offer the portal for runbooks', () => {
  showOptions('runbook');
  expect(screen.getAllByRole('radio')).toHaveLength(1);
});
