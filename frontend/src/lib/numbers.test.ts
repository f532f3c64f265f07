import { expect, it } from 'vitest';
import { formatPercentages, formatTypedDecimal } from './numbers';

it('writes a typed decimal with the separator of the language, unless it may separate thousands', () => {
  const typed = ['99.5 %', '99.950 %', '0.005', '1.500', '1,200.00', '4 h'];
  expect(typed.map((text) => formatTypedDecimal(text, 'de'))).toEqual([
    '99,5 %',
    '99,950 %',
    '0,005',
    '1.500',
    '1,200.00',
    '4 h',
  ]);
});

it('spaces percent signs as the language does', () => {
  expect(formatPercentages('80.0 % · Target: 90%', 'en')).toBe('80.0% · Target: 90%');
  expect(formatPercentages('80,0 % · Ziel: 90%', 'de')).toBe('80,0 % · Ziel: 90 %');
  expect(formatTypedDecimal('99,5 %', 'en')).toBe('99.5%');
});
