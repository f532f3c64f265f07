import { expect, it } from 'vitest';
import {
  isUnmodifiedQuery,
  isSameQuery,
  nextSort,
  readRecordQuery,
  recordParams,
  recordRequest,
  type ListDefaults,
  withFilter,
} from './recordQuery';
import { formatSearch, parseSearch } from './search';

it('survives a round trip through the URL, including optional parameters', () => {
  const query = readRecordQuery({
    view: 'all',
    filter: ['vendor:acme', 'due:2026-12-01..2026-12-31', 'broken'],
    as: 'calendar',
    by: 'due',
    span: 'week',
    columns: 'status due',
    saved: 'v1',
  });
  expect(query.filters).toEqual({ vendor: ['acme'], due: ['2026-12-01..2026-12-31'] });
  expect(readRecordQuery(parseSearch(formatSearch(recordParams(query))))).toEqual(query);
  expect(recordRequest(query)['filter']).toEqual(['vendor:acme', 'due:2026-12-01..2026-12-31']);
});

it('equals a saved view until it is modified, regardless of the calendar position', () => {
  const saved = readRecordQuery({ filter: ['status:new', 'team:t1'], saved: 'v1' });
  expect(isSameQuery({ ...readRecordQuery({ filter: ['team:t1', 'status:new'] }), at: '2026-12-01' }, saved)).toBe(
    true,
  );
  expect(isSameQuery(withFilter(saved, 'team', []), saved)).toBe(false);
  expect(isUnmodifiedQuery(readRecordQuery({ saved: 'v1', at: '2026-12-01' }))).toBe(true);
  expect(isUnmodifiedQuery(saved)).toBe(false);
});

it("puts only the differences from the list's defaults in the URL", () => {
  const start: ListDefaults = { view: 'all', sort: 'title', as: 'cards' };
  const opened = readRecordQuery({}, {}, start);
  expect(opened).toEqual({ ...start, q: '', filters: {} });
  expect(isUnmodifiedQuery(opened, start)).toBe(true);
  expect(recordParams(opened, {}, start)).toEqual({});
  const { as: _as, ...listed } = opened;
  const params = recordParams({ ...listed, sort: '-changedAt', view: 'open' }, {}, start);
  expect(params).toEqual({ view: 'open', sort: '-changedAt', as: 'list' });
  expect(readRecordQuery(params, {}, start)).toEqual({ ...listed, sort: '-changedAt', view: 'open' });
});

it("cycles a column's sort order and returns to the list's default", () => {
  expect(['title', '-title'].map((now) => nextSort(now, 'title', 'title'))).toEqual(['-title', 'title']);
  expect(['title', '-changedAt', 'changedAt'].map((now) => nextSort(now, 'changedAt', 'title'))).toEqual([
    '-changedAt',
    'changedAt',
    'title',
  ]);
});
