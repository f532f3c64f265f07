import { describe, expect, it } from 'vitest';
import { nextSort, recordRequest, withFilter } from './recordQuery';
import { formatSearch, parseSearch, firstParam, allParams } from './search';
import { readTicketQuery, ticketParams } from './ticketQuery';

describe('query strings', () => {
  it('repeat a parameter for several values', () => {
    expect(parseSearch('?status=new&status=held&q=a%20b')).toEqual({ status: ['new', 'held'], q: 'a b' });
    expect(formatSearch({ status: ['new', 'held'], q: 'a b', empty: '', none: undefined, page: 2 })).toBe(
      '?status=new&status=held&q=a+b&page=2',
    );
    expect(formatSearch({})).toBe('');
  });

  it('keep text that looks like a number', () => {
    expect(parseSearch('?q=00042')).toEqual({ q: '00042' });
  });

  it("yield one value or many, whatever the parameter's type", () => {
    expect(firstParam(['a', 'b'])).toBe('a');
    expect(firstParam(7)).toBe('');
    expect(allParams('a')).toEqual(['a']);
    expect(allParams(['a', 3, ''])).toEqual(['a']);
    expect(allParams(undefined)).toEqual([]);
  });
});

describe('readTicketQuery', () => {
  it('defaults to open tickets, most recently edited first', () => {
    expect(readTicketQuery({ view: 'nonsense' })).toEqual({ view: 'open', q: '', sort: '-changedAt', filters: {} });
  });

  it('survives a round trip through the URL', () => {
    const query = readTicketQuery({ view: 'mine', q: 'vpn', sort: 'due', status: ['new', 'on_hold'], tag: 'vip' });
    expect(readTicketQuery(parseSearch(formatSearch(ticketParams(query))))).toEqual(query);
  });

  it('omits defaults from the URL but includes them in the request', () => {
    const query = readTicketQuery({});
    expect(ticketParams(query)).toEqual({});
    expect(recordRequest(query)).toEqual({ view: 'open', sort: '-changedAt' });
  });
});

describe('nextSort', () => {
  it('cycles through ascending, descending and the default', () => {
    expect(nextSort('-changedAt', 'title')).toBe('title');
    expect(nextSort('title', 'title')).toBe('-title');
    expect(nextSort('-title', 'title')).toBe('-changedAt');
  });

  it('lets the default column go both ways', () => {
    expect(nextSort('-changedAt', 'changedAt')).toBe('changedAt');
    expect(nextSort('changedAt', 'changedAt')).toBe('-changedAt');
  });
});

describe('withFilter', () => {
  it('adds, replaces and removes one facet and leaves the others', () => {
    const start = readTicketQuery({ team: 't1' });
    const added = withFilter(start, 'status', ['new']);
    expect(added.filters).toEqual({ team: ['t1'], status: ['new'] });
    expect(withFilter(added, 'team', []).filters).toEqual({ status: ['new'] });
  });
});
