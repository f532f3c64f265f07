import { expect, it } from 'vitest';
import { textsIn } from '@/lib/i18n';
import { fillForm } from './answers';

const pressure = { key: 'a', label: 'Pressure', type: 'reading', min: '-1.5', max: '3' } as const;

it.each([
  ['2,5', '2.5', false],
  ['3', '3', false],
  ['-2', '-2', true],
  ['1.000', '1000', true],
  ['2 bar', '', false],
])('reads the German reading %s', (typed, value, failed) => {
  const [filled] = fillForm(textsIn('en'), 'de', [pressure], { a: typed }, []);
  expect([filled?.answer.value, filled?.failed, filled?.problem !== undefined]).toEqual([value, failed, value === '']);
});
