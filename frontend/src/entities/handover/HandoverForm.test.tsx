import { fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { ana, errorResponse, makeRecord, mockApi, renderWithProviders } from '@test/world';
import { api } from '@/bridge/api';
import { toasts } from '@/state/toasts';
import { HandoverForm } from './HandoverForm';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Draws on the signature pad. jsdom has no canvas, so every drawing call does nothing. */
function sign() {
  const pen = new Proxy({}, { get: () => () => undefined });
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(pen as never);
  vi.spyOn(HTMLCanvasElement.prototype, 'toBlob').mockImplementation((done) => {
    done(new Blob(['png']));
  });
  const canvas = screen.getByRole('img', { name: /Sign/ }).querySelector('canvas') as HTMLCanvasElement;
  canvas.setPointerCapture = () => undefined;
  fireEvent.pointerDown(canvas, { isPrimary: true });
  fireEvent.pointerUp(canvas, { isPrimary: true });
}

it('reports a signature that could not be saved, and confirms the handover once a retry has saved it', async () => {
  const beginUpload = api.beginUpload;
  const responses: Record<string, unknown> = { 'POST /assets/hand-over': makeRecord([], { title: 'nb-1' }) };
  mockApi(responses);
  vi.spyOn(api, 'beginUpload')
    .mockResolvedValue({ received: 3, attached: false } as never)
    .mockImplementationOnce((id, item, body) => {
      responses[`PUT /records/${id}/attachments/${item}/upload`] = errorResponse(507, 'disk_full', 'The disk is full.');
      return beginUpload(id, item, body);
    });
  const attach = vi.spyOn(api, 'attach').mockResolvedValue({ attachments: [] });
  await renderWithProviders(
    <HandoverForm direction="out" devices={[{ id: 'a1', title: 'nb-1' }]} person={ana} close={() => undefined} />,
  );
  sign();
  await userEvent.click(screen.getByRole('button', { name: /^Check out/ }));
  await waitFor(() => {
    expect(toasts.get()).toHaveLength(1);
  });
  expect(toasts.get()[0]?.message).toMatch(/signature could not be saved.*disk is full/);
  toasts.get()[0]?.action?.run();
  await waitFor(() => {
    expect(toasts.get().at(-1)?.message).toBe('Checked out: nb-1');
  });
  expect(attach.mock.lastCall?.[2]).toMatchObject({ signer: ana.title, signed: 'nb-1' });
});
