import { expect, it } from 'vitest';
import type { Row } from '@/bridge/api.gen';
import { asOptions, offeredOf } from './refOptions';

const row = (id: string, inactive?: boolean) =>
  ({ id, title: id, ...(inactive === undefined ? {} : { inactive }) }) as Row;

it('offers people who have left only to who types their name, last and marked', () => {
  expect(offeredOf('person', '')).toEqual({ active: ['yes', '-'] });
  expect([offeredOf('person', 'to'), offeredOf('team', '')]).toEqual([{}, {}]);
  expect(
    asOptions([row('Ana', true), row('Ben'), row('Eve', false)], (name) => `${name} (inactive)`).map(
      (one) => one.label,
    ),
  ).toEqual(['Ben', 'Eve', 'Ana (inactive)']);
});
