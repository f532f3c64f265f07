import { expect, it } from 'vitest';
import { withSupportedOptions } from './options';

it('keeps only the options that a metric supports', () => {
  const query = { figure: 'any', period: '30d', from: '2026-01-01', statistic: 'p90' };
  expect(withSupportedOptions(query, { timed: true, periodic: true })).toEqual({ ...query, period: 'all' });
  expect(withSupportedOptions(query, { timed: false, periodic: false })).toEqual({
    figure: 'any',
    period: 'today',
    from: '',
    to: '',
    statistic: '',
  });
});
