import { render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { PlanWarnings } from './PlanWarnings';

it('names the column, the number of rows and the first cell of each warning', () => {
  render(
    <PlanWarnings
      warnings={[{ cause: 'unused_text', column: 'Story', count: 2, line: 3, sample: 'It began after the move' }]}
    />,
  );
  expect(screen.getByText('1 warning')).toBeDefined();
  expect(screen.getByRole('listitem').textContent).toBe(
    'The column “Story” holds text that is not imported (2 rows). To keep it, map the column to a field. ' +
      'First in line 3: “It began after the move”',
  );
});
