import { MantineProvider } from '@mantine/core';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import type { Publication } from '@/bridge/api.gen';
import { LanguageContext } from '@/state/language';
import type { Language } from '@/lib/i18n';
import { PublishOutcome } from './PublishOutcome';

function renderOutcome(outcome: Publication, language: Language = 'en') {
  const [open, close] = [vi.fn(), vi.fn()];
  render(
    <MantineProvider>
      <LanguageContext value={language}>
        <PublishOutcome outcome={outcome} open={open} close={close} />
      </LanguageContext>
    </MantineProvider>,
  );
  return { open, close };
}

it.each([
  ['published', 'status', /active on this device/],
  ['waiting', 'status', /as soon as it is committed/],
  ['merged', 'status', /were merged/],
  ['conflict', 'alert', /same or adjacent lines.*Your draft is kept/],
  ['refused', 'alert', /errors listed.*Your draft is kept/],
  ['nothing', 'status', /nothing to publish/],
] as const)('describes the outcome: %s', (state, role, words) => {
  renderOutcome({ state, commit: 'a' });
  expect(screen.getByRole(role)).toHaveTextContent(words);
});

it('links to each problem and each conflicting file', async () => {
  const user = userEvent.setup();
  const { open, close } = renderOutcome({
    state: 'refused',
    commit: 'a',
    problems: [{ file: 'roles.yaml', line: 7, column: 1, what: 'Unknown role' }],
    conflicts: ['choices.yaml'],
  });
  await user.click(screen.getByRole('button', { name: 'roles.yaml, line 7' }));
  expect(open).toHaveBeenLastCalledWith('roles.yaml', 7);
  await user.click(screen.getByRole('button', { name: 'Choice lists' }));
  expect(open).toHaveBeenLastCalledWith('choices.yaml');
  await user.click(screen.getByRole('button', { name: 'Close this message' }));
  expect(close).toHaveBeenCalledOnce();
});

it('is translated into German', () => {
  renderOutcome({ state: 'conflict', commit: 'a' }, 'de');
  expect(screen.getByRole('alert')).toHaveTextContent(/dieselben oder benachbarte Zeilen/);
});

it.each([
  ['removedInOther', /Someone else removed this file, and you changed it/],
  ['removedInDraft', /You removed this file, and someone else changed it/],
] as const)('explains a removal that conflicts with an edit: %s', (side, words) => {
  renderOutcome({ state: 'conflict', commit: 'a', conflicts: ['choices.yaml'], [side]: ['choices.yaml'] });
  expect(screen.getByRole('listitem')).toHaveTextContent(words);
  expect(screen.getByRole('alert')).not.toHaveTextContent(/adjacent lines|both versions/);
});
