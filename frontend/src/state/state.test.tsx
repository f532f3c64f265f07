import { act, fireEvent, render, renderHook, screen } from '@testing-library/react';
import { QueryClient } from '@tanstack/react-query';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { keys } from '@/bridge/keys';
import { ApiError } from '@/bridge/http';
import { makeField, errorResponse, mockApi, makeRecord } from '@test/world';
import { draftsOf, readDraft, useDraft } from './drafts';
import { saveEdit, updateCachedRecord } from './edits';
import { pagesFor } from './pages';
import { activeShortcuts, handleKey, type Shortcut, useShortcuts } from './shortcuts';
import { describeError, dismissToast, dismissErrorsOnNavigation, toast, toasts } from './toasts';
import { popUndo, applyUndo, undoStack } from './undo';

afterEach(() => {
  vi.unstubAllGlobals();
  toasts.set([]);
  undoStack.set([]);
});

const isText = (value: unknown): value is string => typeof value === 'string';

describe('useDraft', () => {
  beforeEach(() => {
    vi.useFakeTimers();
  });
  afterEach(() => {
    vi.useRealTimers();
  });

  it('restores the draft of the same record', () => {
    const first = renderHook(() => useDraft('t1/note', '', isText));
    act(() => {
      first.result.current[1]('half a sen');
    });
    first.unmount();
    expect(renderHook(() => useDraft('t1/note', '', isText)).result.current[0]).toBe('half a sen');
    expect(renderHook(() => useDraft('t2/note', '', isText)).result.current[0]).toBe('');
  });

  it('saves after a short delay, before the page is left', () => {
    const { result } = renderHook(() => useDraft('t1/note', '', isText));
    act(() => {
      result.current[1]('x');
    });
    vi.advanceTimersByTime(200);
    expect(readDraft('t1/note')).toBe('x');
  });

  it('writes at once when the page is hidden', () => {
    const { result } = renderHook(() => useDraft('t1/note', '', isText));
    act(() => {
      result.current[1]('x');
    });
    window.dispatchEvent(new Event('pagehide'));
    expect(readDraft('t1/note')).toBe('x');
  });

  it('deletes discarded and emptied drafts', () => {
    const { result } = renderHook(() => useDraft('t1/note', '', isText));
    act(() => {
      result.current[1]('x');
    });
    act(() => {
      result.current[2]();
    });
    vi.advanceTimersByTime(200);
    expect(readDraft('t1/note')).toBeUndefined();
    act(() => {
      result.current[1]('y');
    });
    vi.advanceTimersByTime(200);
    act(() => {
      result.current[1]('');
    });
    vi.advanceTimersByTime(200);
    expect(draftsOf('t1/')).toEqual([]);
  });

  it('follows the key to another record', () => {
    const { result, rerender } = renderHook(({ key }) => useDraft(key, '', isText), { initialProps: { key: 'a' } });
    act(() => {
      result.current[1]('for a');
    });
    vi.advanceTimersByTime(200);
    rerender({ key: 'b' });
    expect(result.current[0]).toBe('');
    rerender({ key: 'a' });
    expect(result.current[0]).toBe('for a');
  });
});

describe('saveEdit', () => {
  const stored = makeRecord([makeField('title', { value: 'old', seen: ['e1'] })], { title: 'old' });
  const changed = makeRecord([makeField('title', { value: 'new', seen: ['e2'], pending: true })], { title: 'new' });
  const set = { op: 'set' as const, field: 'title', value: 'new', seen: ['e1'] };
  const clientWith = () => {
    const client = new QueryClient();
    client.setQueryData(keys.ticket('r1'), stored);
    return client;
  };

  it('updates optimistically, then shows the response', async () => {
    const client = clientWith();
    const shownThen: unknown[] = [];
    mockApi({
      'POST /records/r1/changes': () => {
        shownThen.push(client.getQueryData(keys.ticket('r1')));
        return changed;
      },
    });
    await expect(saveEdit(client, 'r1', 'edit', [set])).resolves.toBe(true);
    expect(shownThen).toMatchObject([{ title: 'new', pending: 1 }]);
    expect(client.getQueryData(keys.ticket('r1'))).toMatchObject({ title: 'new', fields: [{ seen: ['e2'] }] });
  });

  it('rolls back a failed save and shows the error', async () => {
    const client = clientWith();
    mockApi({ 'POST /records/r1/changes': () => errorResponse(507, 'disk_full', 'The disk is full.') });
    await expect(saveEdit(client, 'r1', 'edit', [set])).resolves.toBe(false);
    expect(client.getQueryData(keys.ticket('r1'))).toEqual(stored);
    expect(toasts.get()).toMatchObject([{ tone: 'bad', message: 'The disk is full.', code: 'disk_full' }]);
  });

  it('is undone by a new edit based on the current field', async () => {
    const client = clientWith();
    const asked = mockApi({ 'POST /records/r1/changes': changed, 'GET /records/r1': { ...changed, parked: [] } });
    await saveEdit(client, 'r1', 'edit', [set]);
    const entry = popUndo();
    if (entry !== null) await applyUndo(client, entry, updateCachedRecord);
    expect(asked.at(-1)?.body).toEqual({
      action: 'undo',
      changes: [{ op: 'set', field: 'title', value: 'old', seen: ['e2'] }],
    });
    expect(undoStack.get()).toEqual([]);
  });

  it('sends no request if nothing changed', async () => {
    const asked = mockApi({});
    await expect(saveEdit(new QueryClient(), 'r1', 'edit', [])).resolves.toBe(true);
    expect(asked).toEqual([]);
  });
});

function Keys({ list }: { list: Shortcut[] }) {
  useShortcuts(list);
  return <input aria-label="box" />;
}

describe('shortcuts', () => {
  const runs = vi.fn<(name: string) => void>();
  const key = (keys: string, more: Partial<Shortcut> = {}): Shortcut => ({
    keys,
    label: keys,
    group: 'everywhere',
    run: () => {
      runs(keys);
    },
    ...more,
  });
  beforeEach(() => {
    window.addEventListener('keydown', handleKey);
  });
  afterEach(() => {
    window.removeEventListener('keydown', handleKey);
    runs.mockReset();
  });
  const press = (pressed: string, target: Element = document.body, more: KeyboardEventInit = {}) =>
    fireEvent.keyDown(target, { key: pressed, ...more });

  it('runs keys, chords and sequences', () => {
    render(<Keys list={[key('c'), key('g t'), key('mod+k', { whileTyping: true })]} />);
    press('c');
    press('g');
    press('t');
    press('k', document.body, { ctrlKey: true });
    expect(runs.mock.calls.flat()).toEqual(['c', 'g t', 'mod+k']);
  });

  it('does not interfere with typing', () => {
    render(<Keys list={[key('c'), key('mod+k', { whileTyping: true }), key('mod+z')]} />);
    const box = screen.getByLabelText('box');
    fireEvent.input(box, { target: { value: 'words' } });
    press('c', box);
    press('z', box, { ctrlKey: true });
    press('k', box, { ctrlKey: true });
    expect(runs.mock.calls.flat()).toEqual(['mod+k']);
  });

  it('prefers the most recently opened screen and ignores unmounted ones', () => {
    const below = render(
      <Keys
        list={[
          key('x', {
            run: () => {
              runs('below');
            },
          }),
        ]}
      />,
    );
    const above = render(
      <Keys
        list={[
          key('x', {
            run: () => {
              runs('above');
            },
          }),
        ]}
      />,
    );
    press('x');
    above.unmount();
    press('x');
    below.unmount();
    press('x');
    expect(runs.mock.calls.flat()).toEqual(['above', 'below']);
    expect(activeShortcuts.get()).toEqual([]);
  });
});

describe('toasts', () => {
  it('keep errors until they are closed', () => {
    vi.useFakeTimers();
    toast({ tone: 'bad', message: 'a' });
    toast({ tone: 'good', message: 'b' });
    vi.advanceTimersByTime(60_000);
    expect(toasts.get().map((one) => one.message)).toEqual(['a']);
    dismissToast(toasts.get()[0]?.id ?? 0);
    expect(toasts.get()).toEqual([]);
    vi.useRealTimers();
  });

  it('show the message from the server', () => {
    expect(describeError(new ApiError('No.', 'forbidden', 403))).toEqual({ message: 'No.', code: 'forbidden' });
    expect(describeError(new TypeError('x'))).toEqual({ message: '', code: 'TypeError' });
  });
});

describe('pagesFor', () => {
  it('returns the pages that contain the visible rows', () => {
    expect(pagesFor(0, 40)).toEqual([0]);
    expect(pagesFor(190, 230)).toEqual([0, 1]);
    expect(pagesFor(99_990, 100_030)).toEqual([499, 500]);
  });
});

describe('error toasts', () => {
  it('are limited to the page that raised them', () => {
    toasts.set([]);
    toast({ tone: 'bad', message: 'It could not be saved.' });
    toast({ tone: 'good', message: 'Saved.' });
    dismissErrorsOnNavigation();
    expect(toasts.get().map((one) => one.message)).toEqual(['It could not be saved.', 'Saved.']);
    dismissErrorsOnNavigation(Date.now() + 5000);
    expect(toasts.get().map((one) => one.message)).toEqual(['Saved.']);
    toasts.set([]);
  });
});
