import { expect, it } from 'vitest';
import { parseMinutes } from './minutes';

it('parses durations and rejects ambiguous input', () => {
  expect(['90', '1h30', '1 h 30 min', '1:30', '1,5 Std'].map(parseMinutes)).toEqual([90, 90, 90, 90, 90]);
  expect(['4h', '2 days', '0'].map(parseMinutes)).toEqual([240, 2880, 0]);
  expect(['90 Min.', '1 Std. 30 Min.', '1:30 Std.'].map(parseMinutes)).toEqual([90, 90, 90]);
  expect(['', '4 weeks', '1.5', '-3'].map(parseMinutes)).toEqual([null, null, null, null]);
});
