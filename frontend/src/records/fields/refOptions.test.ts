import { expect, it } from 'vitest';
import type { Row } from '@/bridge/api.gen';
import { asOptions, offeredOf } from './refOptions';

const row = (id: string, inactive?: boolean) =>
  ({ id, title: id, ...(inactive === undefined ? {} : { inactive }) }) as Row;

it('lists inactive people only in a search, last and labelled', () => {
  expect(offeredOf('person', '')).toEqual({ active: ['yes', '-'] });
  expect([offeredOf('person', 'to'), offeredOf('team', '')]).toEqual([{}, {}]);
  expect(
    asOptions([row('Ana', true), row('Ben'), row('Eve', false)], (name) => `${name} (inactive)`).map(
      (one) => one.label,
    ),
  ).toEqual(['Ben', 'Eve', 'Ana (inactive)']);
});
