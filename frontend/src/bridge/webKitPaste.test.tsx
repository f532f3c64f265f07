import { fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { textsIn } from '@/lib/i18n';
import { restorePastedPictures } from './webKitPaste';

afterEach(() => {
  vi.unstubAllGlobals();
});

const paste = (label: string, addresses: string) =>
  fireEvent.paste(screen.getByLabelText(label), {
    clipboardData: { files: [], types: ['text/uri-list'], getData: () => addresses },
  });

it('says how to add copied files, but lets links and paths be pasted', async () => {
  const errors: string[] = [];
  onTestFinished(restorePastedPictures((text) => void errors.push(text(textsIn('en')))));
  vi.stubGlobal('navigator', { clipboard: { read: () => Promise.resolve([{ types: ['text/uri-list'] }]) } });
  vi.stubGlobal(
    'DataTransfer',
    class {
      files = [];
      types = [];
    },
  );
  render(
    <>
      <textarea aria-label="Reply" />
      <input aria-label="Folder" />
    </>,
  );
  expect(paste('Reply', 'https://example.org')).toBe(true);
  expect(paste('Folder', '')).toBe(true);
  expect(paste('Reply', '')).toBe(false);
  await expect.poll(() => errors).toEqual([expect.stringContaining('Drag them into the window')]);
});
