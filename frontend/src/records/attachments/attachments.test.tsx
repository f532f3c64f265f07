import { QueryClient } from '@tanstack/react-query';
import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Attachment, Upload } from '@/bridge/api.gen';
import { handleKey } from '@/state/shortcuts';
import { draftFile, dropUnusedDraftFiles, keepDraftFile } from '@/state/draftFiles';
import { attachDraftFile, uploads } from '@/state/uploads';
import { ana, errorResponse, mockApi, renderWithProviders } from '@test/world';
import { Attachments } from './Attachments';

const makeAttachment = (part: Partial<Attachment> = {}): Attachment => ({
  item: 'f1',
  name: 'photo.png',
  media: 'image/png',
  size: 8_000_000,
  by: ana,
  at: '2026-03-10T11:30:00Z',
  device: { id: 'd1', name: "Ana's laptop" },
  pending: false,
  state: 'here',
  received: 0,
  picture: true,
  ...part,
});
const path = '/records/r1/attachments';

afterEach(() => {
  vi.unstubAllGlobals();
  uploads.set([]);
  window.removeEventListener('keydown', handleKey);
});

/** Mocks the upload API and returns the sizes and checksums that it receives. With `fail`, the n-th chunk is rejected once. */
function mockUploadApi(files: Attachment[], fail?: { piece: number; answer: () => Response }) {
  const chunkSizes = Object.assign([] as number[], { sums: [] as string[] });
  let received = 0;
  let pieces = 0;
  const view = (): Upload => ({ item: 'x', name: 'x', received, attached: false });
  vi.stubGlobal('fetch', (address: string, options: RequestInit) => {
    const { pathname } = new URL(address, 'http://localhost');
    const body =
      typeof options.body === 'string'
        ? (JSON.parse(options.body) as {
            offset?: number;
            data?: string;
            name?: string;
            size?: number;
            sha256?: string;
          })
        : {};
    const reply = (value: unknown) => Promise.resolve(new Response(JSON.stringify(value)));
    if (pathname.endsWith('/me')) return reply({ person: ana, site: 'LYO', may: {} });
    if (pathname.endsWith('/upload')) return reply(view());
    if (pathname.endsWith('/bytes')) {
      if (fail !== undefined && ++pieces === fail.piece) return Promise.resolve(fail.answer());
      if (body.offset !== received)
        return Promise.resolve(errorResponse(409, 'conflict', 'The piece is in the wrong place.'));
      const bytes = atob(body.data ?? '').length;
      chunkSizes.push(bytes);
      received += bytes;
      return reply(view());
    }
    if (pathname.endsWith('/attach')) chunkSizes.sums.push(body.sha256 ?? '');
    if (pathname.endsWith('/attach'))
      files.push(
        makeAttachment({
          item: `f${String(files.length + 1)}`,
          name: body.name ?? '',
          size: body.size ?? 0,
          picture: false,
        }),
      );
    return reply({ attachments: files });
  });
  return chunkSizes;
}

describe('the attachments of a record', () => {
  it("shows each file's type, uploader and download state", async () => {
    mockApi({
      [`GET ${path}`]: {
        attachments: [
          makeAttachment(),
          makeAttachment({
            item: 'f2',
            name: 'disk.img',
            media: 'application/octet-stream',
            state: 'waiting',
            received: 2_100_000,
            picture: false,
          }),
          makeAttachment({ item: 'f3', name: 'old.zip', state: 'elsewhere', picture: false }),
        ],
      },
    });
    await renderWithProviders(<Attachments id="r1" />);
    const rows = within(await screen.findByRole('list', { name: 'Attached files' })).getAllByRole('listitem');
    expect(rows[0]).toHaveTextContent('photo.png8 MBimage/pngby Ana Petrović');
    expect(rows[1]).toHaveTextContent("2.1 of 8 MB, waiting for Ana's laptop");
    expect(within(rows[1] as HTMLElement).getByRole('progressbar')).toHaveAttribute('aria-valuenow', '26.25');
    expect(within(rows[1] as HTMLElement).getByRole('button')).toHaveTextContent('Download now');
    expect(rows[2]).toHaveTextContent(/not stored on this device/);
    expect(within(rows[2] as HTMLElement).queryByRole('progressbar')).toBeNull();
    expect(within(rows[2] as HTMLElement).getByRole('button', { name: 'Download now: old.zip' })).toBeVisible();
  });

  it("keeps a form's file after a failed upload, and offers to retry it after a restart", async () => {
    mockUploadApi([], { piece: 1, answer: () => errorResponse(507, 'disk_full', 'The disk is full.') });
    const file = new File(['offer'], 'offer.pdf');
    const item = keepDraftFile(file, file.name);
    expect(await attachDraftFile(new QueryClient(), 'r1', { item, file, name: file.name, saved: true })).toBe(false);
    dropUnusedDraftFiles();
    uploads.set([]);
    await renderWithProviders(<Attachments id="r1" />);
    expect(await screen.findByRole('alert')).toHaveTextContent('not attached yet');
    await userEvent.click(screen.getByRole('button', { name: /(Retry|again).*offer\.pdf|offer\.pdf.*again/ }));
    expect(await screen.findByRole('list', { name: 'Attached files' })).toHaveTextContent('offer.pdf');
    expect(draftFile(item)).toBeUndefined();
  });

  it('previews images but no other files', async () => {
    mockApi({
      [`GET ${path}`]: {
        attachments: [
          makeAttachment(),
          makeAttachment({ item: 'f2', name: 'drawing.svg', media: 'image/svg+xml', picture: false }),
        ],
      },
    });
    await renderWithProviders(<Attachments id="r1" />);
    expect(screen.queryByRole('button', { name: 'Show drawing.svg' })).toBeNull();
    await userEvent.click(await screen.findByRole('button', { name: 'Show photo.png' }));
    const dialog = await screen.findByRole('dialog', { name: 'photo.png' });
    expect(within(dialog).getByRole('img', { name: 'photo.png' })).toHaveAttribute('src', `/api/v1${path}/f1/content`);
  });

  it('fetches a file that is not stored on this device', async () => {
    const requests = mockApi({
      [`GET ${path}`]: { attachments: [makeAttachment({ state: 'elsewhere' })] },
      [`POST ${path}/f1/fetch`]: { attachments: [makeAttachment({ state: 'coming' })] },
    });
    await renderWithProviders(<Attachments id="r1" />);
    await userEvent.click(await screen.findByRole('button', { name: 'Download now: photo.png' }));
    expect(await screen.findByText(/downloading/)).toBeVisible();
    expect(requests.some((one) => one.path === `${path}/f1/fetch`)).toBe(true);
  });

  it('says that a file is queued until it is prioritised', async () => {
    const answer = { attachments: [makeAttachment({ state: 'coming', received: 0 })] };
    mockApi({ [`GET ${path}`]: answer, [`POST ${path}/f1/fetch`]: answer });
    await renderWithProviders(<Attachments id="r1" />);
    expect(await screen.findByText('queued for download')).toBeVisible();
    await userEvent.click(screen.getByRole('button', { name: 'Download now: photo.png' }));
    expect(await screen.findByText('downloading (prioritised)')).toBeVisible();
  });

  it('uploads a pasted screenshot in chunks of 256 KiB', async () => {
    const chunkSizes = mockUploadApi([]);
    await renderWithProviders(<Attachments id="r1" />);
    const file = new File([new Uint8Array(600_000)], 'image.png', { type: 'image/png' });
    fireEvent.paste(window, { clipboardData: { files: [file], types: ['Files'] } });
    const attached = within(await screen.findByRole('list', { name: 'Attached files' }));
    expect(attached.getByText(/^Screenshot \d{4}-\d\d-\d\d \d\d\.\d\d\.\d\d\.png$/)).toBeVisible();
    expect([...chunkSizes]).toEqual([262_144, 262_144, 75_712]);
    // The SHA-256 of 600,000 zero bytes: the server must receive exactly what was pasted.
    expect(chunkSizes.sums).toEqual(['1358f4ce65f0d1ed482d572e4eac6ea90d465c0ab878f477297474f8f23226c3']);
    await waitFor(() => {
      expect(screen.queryByRole('list', { name: 'Uploads in progress' })).toBeNull();
    });
  });

  it('lets a permitted user erase a file permanently after giving a reason', async () => {
    const removed = vi.fn((one: { body: unknown }) => one.body);
    mockApi({
      [`GET ${path}`]: { attachments: [makeAttachment()] },
      'GET /me': { person: ana, site: 'LYO', may: { 'record.redact': true } },
      'POST /records/r1/remove': removed,
    });
    await renderWithProviders(<Attachments id="r1" />);
    await userEvent.click(await screen.findByRole('button', { name: 'Erase permanently: photo.png' }));
    const dialog = await screen.findByRole('dialog', { name: 'Erase permanently: photo.png' });
    expect(within(dialog).getByText(/cannot be undone/)).toBeVisible();
    const act = within(dialog).getByRole('button', { name: 'Erase permanently' });
    expect(act).toBeDisabled();
    await userEvent.type(within(dialog).getByRole('textbox', { name: /Reason/ }), 'A password was shown.');
    await userEvent.click(act);
    await waitFor(() => {
      expect(removed).toHaveBeenCalledOnce();
    });
    expect(removed.mock.calls[0]?.[0].body).toEqual({ field: 'attachments', item: 'f1', why: 'A password was shown.' });
  });

  it('hides the erase button from other users', async () => {
    mockApi({ [`GET ${path}`]: { attachments: [makeAttachment()] }, 'GET /me': { person: ana, site: 'LYO', may: {} } });
    await renderWithProviders(<Attachments id="r1" />);
    await screen.findByRole('button', { name: 'Show photo.png' });
    expect(screen.queryByRole('button', { name: /Erase permanently/ })).toBeNull();
  });

  it('does not upload when text is pasted into a text field', async () => {
    mockUploadApi([]);
    await renderWithProviders(
      <>
        <Attachments id="r1" />
        <textarea aria-label="note" />
      </>,
    );
    fireEvent.paste(screen.getByRole('textbox', { name: 'note' }), {
      clipboardData: { files: [new File(['x'], 'image.png', { type: 'image/png' })], types: ['text/plain', 'Files'] },
    });
    expect(uploads.get()).toEqual([]);
  });

  it('uploads files that are dropped on the window', async () => {
    mockUploadApi([]);
    await renderWithProviders(<Attachments id="r1" />);
    const data = { types: ['Files'], items: [], files: [new File(['hello'], 'log.txt')] };
    fireEvent.dragOver(window, { dataTransfer: data });
    expect(await screen.findByText('Drop to attach')).toBeVisible();
    fireEvent.drop(window, { dataTransfer: data });
    expect(within(await screen.findByRole('list', { name: 'Attached files' })).getByText('log.txt')).toBeVisible();
    expect(screen.queryByText('Drop to attach')).toBeNull();
  });

  it('keeps a failed upload, shows the error and resumes on retry', async () => {
    const chunkSizes = mockUploadApi([], {
      piece: 2,
      answer: () => errorResponse(507, 'disk_full', 'The disk is nearly full. Free some space.'),
    });
    await renderWithProviders(<Attachments id="r1" />);
    const picker = document.querySelector<HTMLInputElement>('input[type=file]');
    expect(picker).not.toBeNull();
    await userEvent.upload(picker as HTMLInputElement, new File([new Uint8Array(300_000)], 'log.bin'));
    expect(await screen.findByRole('alert')).toHaveTextContent('The disk is nearly full. Free some space.');
    await userEvent.click(screen.getByRole('button', { name: 'Try again to attach log.bin' }));
    await screen.findByRole('list', { name: 'Attached files' });
    expect([...chunkSizes]).toEqual([262_144, 37_856]);
  });

  it('opens the file chooser with a shortcut', async () => {
    mockUploadApi([]);
    await renderWithProviders(<Attachments id="r1" />);
    window.addEventListener('keydown', handleKey);
    const click = vi.spyOn(HTMLInputElement.prototype, 'click').mockImplementation(() => undefined);
    await userEvent.keyboard('u');
    await waitFor(() => {
      expect(click).toHaveBeenCalledOnce();
    });
    click.mockRestore();
  });
});

it('marks the earlier version of a file', async () => {
  mockUploadApi([makeAttachment({ earlier: true }), makeAttachment({ item: 'f2' })]);
  await renderWithProviders(<Attachments id="r1" />);
  const [earlier, current] = await screen.findAllByRole('listitem');
  expect(earlier).toHaveTextContent('No longer used');
  expect(current).not.toHaveTextContent('No longer used');
});
