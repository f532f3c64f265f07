import { act, fireEvent, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { errorResponse, mockApi, renderWithProviders } from '@test/world';
import { post } from '@/bridge/http';
import { checkSession, otherPersonSignedIn, sessionEnded } from '@/bridge/session';
import { dropDraft, useDraftText } from '@/state/drafts';
import { unsavedTextKey } from '@/state/unsavedText';
import { SessionLock } from './SessionLock';
import { UnsavedTextDialog } from './UnsavedTextDialog';

const sessionTag = Object.assign(document.createElement('meta'), { name: 'holdfast-session', content: 'p-ana' });

beforeEach(() => {
  document.head.append(sessionTag);
  // jsdom has no modal dialogs.
  HTMLDialogElement.prototype.showModal = function (this: HTMLDialogElement) {
    this.open = true;
  };
});

afterEach(() => {
  sessionTag.remove();
  sessionEnded.set(false);
  otherPersonSignedIn.set(false);
  vi.unstubAllGlobals();
  Reflect.deleteProperty(HTMLDialogElement.prototype, 'showModal');
});

it('says why the page stays covered after somebody else has signed in', async () => {
  let code = 'session_expired';
  mockApi({ 'GET /sign-in/session': () => errorResponse(401, code, 'Your session has ended.') });
  await renderWithProviders(<SessionLock>Page</SessionLock>);
  await act(() => checkSession());
  await screen.findByRole('dialog', { name: 'Your session has ended' });
  expect(screen.queryByRole('alert')).toBeNull();
  code = 'other_person';
  await act(() => checkSession());
  expect(await screen.findByRole('alert')).toHaveTextContent('Somebody else is now signed in');
});

/** A page with a record's title, a field that has a draft and one that has none. */
function TicketPage() {
  const note = useDraftText('note', '');
  return (
    <>
      <h1>Dismissal of Ben</h1>
      <textarea
        aria-label="Note"
        value={note.text}
        onChange={({ target }) => {
          note.set(target.value);
        }}
      />
      <textarea aria-label="Reason" />
      <UnsavedTextDialog />
    </>
  );
}

it('removes the page from the document, and returns what was typed after the next sign-in', async () => {
  let isSignedIn = false;
  mockApi({
    'GET /sign-in/session': () => (isSignedIn ? {} : errorResponse(401, 'session_expired', 'Your session has ended.')),
    'PUT /drafts': {},
  });
  const { client } = await renderWithProviders(
    <SessionLock>
      <TicketPage />
    </SessionLock>,
  );
  client.setQueryData(['ticket'], 'Dismissal of Ben');
  document.title = 'Dismissal of Ben';
  fireEvent.input(await screen.findByLabelText('Note'), { target: { value: 'Half a sentence' } });
  fireEvent.input(screen.getByLabelText('Reason'), { target: { value: 'Too expensive' } });

  await act(() => checkSession());
  await screen.findByRole('dialog', { name: 'Your session has ended' });
  expect(document.documentElement.outerHTML).not.toMatch(/Dismissal|Half a sentence|Too expensive/);
  expect(client.getQueryData(['ticket'])).toBeUndefined();

  isSignedIn = true;
  await act(() => checkSession());
  expect(await screen.findByLabelText('Note')).toHaveValue('Half a sentence');
  expect(await screen.findByRole('dialog', { name: 'Unsaved text' })).toHaveTextContent('Too expensive');
  for (const key of ['note', unsavedTextKey]) dropDraft(key);
});

it('shows the page again only after a write that waited for the sign-in has been answered', async () => {
  let answer: (response: Response) => void = () => undefined;
  const fetched = vi.fn<typeof fetch>().mockResolvedValueOnce(errorResponse(401, 'session_expired', ''));
  await renderWithProviders(<SessionLock>Page</SessionLock>);
  await screen.findByText('Page');
  vi.stubGlobal('fetch', (address: string) =>
    address.endsWith('/activity') ? fetched(address) : Promise.reject(new Error('offline')),
  );
  fetched.mockReturnValue(
    new Promise((resolve) => {
      answer = resolve;
    }),
  );
  const write = post('/sign-in/activity');
  await screen.findByRole('dialog', { name: 'Your session has ended' });
  act(() => {
    sessionEnded.set(false);
  });
  await expect(screen.findByText('Page', {}, { timeout: 150 })).rejects.toThrow('Unable to find');
  answer(Response.json({}));
  await write;
  await screen.findByText('Page');
});
