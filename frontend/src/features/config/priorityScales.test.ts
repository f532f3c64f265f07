import { expect, it } from 'vitest';
import { getMatrix, withLevelAdded, withMatrixCell, withLevelMoved, withLevelRemoved } from './priorityScales';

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
  ['a new impact copies the last row', withLevelAdded(value, 'impacts', 'Nobody'), '1 2, 2 3, 2 3'],
  ['a new urgency copies the last column', withLevelAdded(value, 'urgencies', 'Never'), '1 2 2, 2 3 3'],
  ['a new priority leaves the matrix unchanged', withLevelAdded(value, 'priorities', 'Least'), '1 2, 2 3'],
  ['removing an impact removes its row', withLevelRemoved(value, 'impacts', 0), '2 3'],
  ['removing an urgency removes its column', withLevelRemoved(value, 'urgencies', 1), '1, 2'],
  ['a removed priority is replaced by the next one', withLevelRemoved(value, 'priorities', 1), '1 3, 3 3'],
  ['a removed last priority is replaced by the previous one', withLevelRemoved(value, 'priorities', 2), '1 2, 2 2'],
  ['an impact moves with its row', withLevelMoved(value, 'impacts', 1, 0), '2 3, 1 2'],
  ['setting a cell changes only that cell', withMatrixCell(value, 1, 0, '1'), '1 2, 1 3'],
])('%s', (_, next, matrix) => {
  expect(
    getMatrix(next)
      .map((row) => row.join(' '))
      .join(', '),
  ).toBe(matrix);
});
