import { expect, it } from 'vitest';
import { textsIn } from '@/lib/i18n';
import { confirmedKey, fillForm } from './answers';

const t = textsIn('en');
const pressure = { key: 'a', label: 'Pressure', type: 'reading', min: '-1.5', max: '3', unit: 'bar' } as const;
const meter = { key: 'meter', label: 'Meter reading', type: 'meter' } as const;

it.each([
  ['2,5', '2.5', false],
  ['3', '3', false],
  ['-2', '-2', true],
  ['0', '0', false],
  ['2 bar', '2', false],
  ['1.000', '', false],
  ['2 psi', '', false],
])('judges the reading %s', (typed, value, failed) => {
  const [filled] = fillForm(t, [pressure], { a: typed }, []);
  expect([filled?.answer.value, filled?.failed, filled?.problem !== undefined]).toEqual([value, failed, value === '']);
});

it.each([
  ['5000', '', undefined],
  ['6000', '', undefined],
  ['6001', '', t.maintenance.meterHigher],
  ['4999', '', t.maintenance.meterLower],
  ['4999', '4999', undefined],
  ['499', '4999', t.maintenance.meterLower],
])('compares the meter reading %s, with "%s" confirmed, to the last one', (typed, confirmed, problem) => {
  const last = { reading: 5000, maxIncrease: 1000 };
  expect(fillForm(t, [meter], { meter: typed, [confirmedKey]: confirmed }, [], last)[0]?.problem).toBe(problem);
});
