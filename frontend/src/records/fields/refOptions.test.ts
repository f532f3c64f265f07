import { expect, it } from 'vitest';
import type { Row } from '@/bridge/api.gen';
import { asOptions, pickerFilter } from './refOptions';

const row = (id: string, inactive?: boolean) =>
  ({ id, title: id, ...(inactive === undefined ? {} : { inactive }) }) as Row;

it('lists inactive people only in a search, last and labelled', () => {
  expect(pickerFilter('person', '')).toEqual({ active: ['yes', '-'] });
  expect([pickerFilter('person', 'to'), pickerFilter('team', '')]).toEqual([{}, {}]);
  expect(
    asOptions([row('Ana', true), row('Ben'), row('Eve', false)], (name) => `${name} (inactive)`).map(
      (one) => one.label,
    ),
  ).toEqual(['Ben', 'Eve', 'Ana (inactive)']);
});
