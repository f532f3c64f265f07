import { expect, it } from 'vitest';
import { formatTypedDecimal } from './numbers';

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
