import { expect, test } from 'vitest';
import { upcomingAbsences } from './absences';

test('upcoming absences include the one that ends today, in order, without past or malformed ones', () => {
  const stored = ['2027-08-02/2027-08-06', '2027-07-01/2027-07-04', 'next week', '2027-07-02/2027-07-05'];
  expect(upcomingAbsences(stored, '2027-07-05')).toEqual([
    { first: '2027-07-02', last: '2027-07-05' },
    { first: '2027-08-02', last: '2027-08-06' },
  ]);
});
