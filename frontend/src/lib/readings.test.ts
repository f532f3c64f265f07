import { expect, it } from 'vitest';
import { textsIn } from './i18n';
import { formatReading, parseReading } from './readings';

const t = textsIn('en');
const volts = { unit: 'V' };

it.each([
  ['1.200', [1200, 1.2]],
  ['1,600', [1600, 1.6]],
  ['13,800 V', [13_800, 13.8]],
  ['-1.234', [-1234, -1.234]],
  ['1234,567', [1_234_567, 1234.567]],
])('never guesses what %s means', (typed, choices) => {
  expect(parseReading(t, typed, volts)).toEqual({ problem: t.maintenance.ambiguous, choices });
  for (const language of ['en', 'de'])
    for (const value of choices) expect(parseReading(t, formatReading(value, language))).toEqual({ value });
});

it.each([
  ['13.1V', 13.1],
  ['13,1 v', 13.1],
  ['0,125', 0.125],
  ['1,2340', 1.234],
  ['1 200', 1200],
  ['1.200,5', 1200.5],
  ['1,200.500', 1200.5],
  ['1.200,500', 1200.5],
  ['1.200.000', 1_200_000],
])('reads %s', (typed, value) => {
  expect(parseReading(t, typed, volts)).toEqual({ value });
});

it.each([
  ['13.12345', volts, 'Enter at most 4 decimal places.'],
  ['13 mV', volts, 'Enter the reading in V.'],
  ['13 MV', { unit: 'mV' }, 'Enter the reading in mV.'],
  ['1.2.3', volts, t.maintenance.notNumber],
  ['V', volts, t.maintenance.notNumber],
  ['1234567890123456', volts, t.maintenance.tooLarge],
  ['12.5', { isMeter: true }, t.maintenance.notCount],
  ['-1', { isMeter: true }, t.maintenance.notCount],
  ['12.350', { isMeter: true }, t.maintenance.ambiguous],
])('says what is wrong with %s', (typed, rules, problem) => {
  const reading = parseReading(t, typed, rules);
  expect([reading.value, reading.problem]).toEqual([undefined, problem]);
});
