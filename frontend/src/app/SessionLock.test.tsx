import { act, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { errorResponse, mockApi, renderWithProviders } from '@test/world';
import { checkSession, otherPersonSignedIn, sessionEnded } from '@/bridge/session';
import { SessionLock } from './SessionLock';

afterEach(() => {
  sessionEnded.set(false);
  otherPersonSignedIn.set(false);
  vi.unstubAllGlobals();
  Reflect.deleteProperty(HTMLDialogElement.prototype, 'showModal');
});

it('says why the page stays covered after somebody else has signed in', async () => {
  // jsdom has no modal dialogs.
  HTMLDialogElement.prototype.showModal = function (this: HTMLDialogElement) {
    this.open = true;
  };
  let code = 'session_expired';
  mockApi({ 'GET /sign-in/session': () => errorResponse(401, code, 'Your session has ended.') });
  await renderWithProviders(<SessionLock />);
  await act(() => checkSession());
  await screen.findByRole('dialog', { name: 'Your session has ended' });
  expect(screen.queryByRole('alert')).toBeNull();
  code = 'other_person';
  await act(() => checkSession());
  expect(await screen.findByRole('alert')).toHaveTextContent('Somebody else is now signed in');
});
