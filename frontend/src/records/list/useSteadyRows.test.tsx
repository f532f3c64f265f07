import { act, renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { Row } from '@/bridge/api.gen';
import { holdMs, useSteadyRows } from './useSteadyRows';

afterEach(() => {
  vi.useRealTimers();
});

function listOf(...titles: string[]) {
  const rows = titles.map((title) => ({ id: title.toLowerCase(), title }) as Row);
  return { rowAt: (index: number) => rows[index], firstRows: rows, groups: [], total: rows.length };
}

it('holds the order but not the values, until the pointer is parked or a row leaves', () => {
  vi.useFakeTimers();
  const { result, rerender } = renderHook((rows) => useSteadyRows('open', rows), { initialProps: listOf('a', 'b') });
  const shown = () => Array.from({ length: result.current.total }, (_, i) => result.current.rowAt(i)?.title);
  act(result.current.hold);
  rerender(listOf('c', 'B', 'a'));
  expect(shown()).toEqual(['a', 'B']);
  act(() => {
    vi.advanceTimersByTime(holdMs);
  });
  expect(shown()).toEqual(['c', 'B', 'a']);
  act(result.current.hold);
  rerender(listOf('c', 'a'));
  expect(shown()).toEqual(['c', 'a']);
});
