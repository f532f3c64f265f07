import { expect, it } from 'vitest';
import { withSupportedOptions } from './options';

it('asks a metric only for the options that it takes', () => {
  const question = { figure: 'any', period: '30d', from: '2026-01-01', statistic: 'p90' };
  expect(withSupportedOptions(question, { timed: true, periodic: true })).toEqual({ ...question, period: 'all' });
  expect(withSupportedOptions(question, { timed: false, periodic: false })).toEqual({
    figure: 'any',
    period: 'today',
    from: '',
    to: '',
    statistic: '',
  });
});
