import { expect, it } from 'vitest';
import { matrixOf, withAdded, withCell, withMoved, withRemoved } from './priorityScales';

const level = (key: string) => ({ key, label: key });
const value = {
  impacts: [level('site'), level('person')],
  urgencies: [level('now'), level('later')],
  priorities: [level('1'), level('2'), level('3')],
  matrix: [
    ['1', '2'],
    ['2', '3'],
  ],
};

it.each([
  ['a new impact copies the last row', withAdded(value, 'impacts', 'Nobody'), '1 2, 2 3, 2 3'],
  ['a new urgency copies the last column', withAdded(value, 'urgencies', 'Never'), '1 2 2, 2 3 3'],
  ['a new priority leaves the matrix unchanged', withAdded(value, 'priorities', 'Least'), '1 2, 2 3'],
  ['removing an impact removes its row', withRemoved(value, 'impacts', 0), '2 3'],
  ['removing an urgency removes its column', withRemoved(value, 'urgencies', 1), '1, 2'],
  ['a removed priority is replaced by the next one', withRemoved(value, 'priorities', 1), '1 3, 3 3'],
  ['a removed last priority is replaced by the previous one', withRemoved(value, 'priorities', 2), '1 2, 2 2'],
  ['an impact moves with its row', withMoved(value, 'impacts', 1, 0), '2 3, 1 2'],
  ['setting a cell changes only that cell', withCell(value, 1, 0, '1'), '1 2, 1 3'],
])('%s', (_, next, matrix) => {
  expect(
    matrixOf(next)
      .map((row) => row.join(' '))
      .join(', '),
  ).toBe(matrix);
});
