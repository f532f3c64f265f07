import { fireEvent } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';
import { bindHistoryKeys } from './webKitHistory';

it('goes back and forward only with Alt and a horizontal arrow', () => {
  onTestFinished(bindHistoryKeys());
  const go = vi.spyOn(history, 'go').mockReturnValue();
  for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp'])
    for (const modifiers of [{}, { altKey: true }, { altKey: true, shiftKey: true }])
      fireEvent.keyDown(window, { key, ...modifiers });
  expect(go.mock.calls).toEqual([[-1], [1]]);
  go.mockRestore();
});
