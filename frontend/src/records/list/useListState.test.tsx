import { act, renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import type { Row } from '@/bridge/api.gen';
import { useListSelection } from './useListState';

const rowsOf = (...ids: string[]) => ids.map((id) => ({ id }) as Row);

it('deselects the rows that have left the list, but not those that are only not loaded', () => {
  const { result, rerender } = renderHook(({ rows, total }) => useListSelection('/tickets', (i) => rows[i], total), {
    initialProps: { rows: rowsOf('a', 'b', 'c'), total: 3 },
  });
  act(() => {
    result.current.selectAll(rowsOf('a', 'b'));
  });
  rerender({ rows: rowsOf('b', 'c'), total: 500 });
  expect([...result.current.selected]).toEqual(['a', 'b']);
  rerender({ rows: rowsOf('b', 'c'), total: 2 });
  expect([...result.current.selected]).toEqual(['b']);
});

it('keeps the cursor on its row when others arrive, and in place when that row is edited', () => {
  const { result, rerender } = renderHook(({ rows }) => useListSelection('/assets', (i) => rows[i], rows.length), {
    initialProps: { rows: rowsOf('a', 'b', 'c') },
  });
  act(() => {
    result.current.point(1);
  });
  rerender({ rows: rowsOf('new', 'a', 'b', 'c') });
  expect(result.current.cursor).toBe(2);
  rerender({ rows: [{ id: 'b', changedAt: '2026-12-29T08:00:00Z' } as Row, ...rowsOf('new', 'a', 'c')] });
  expect(result.current.cursor).toBe(2);
});
