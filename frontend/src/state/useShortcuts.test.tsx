import { render } from '@testing-library/react';
import { useLayoutEffect } from 'react';
import { expect, it, vi } from 'vitest';
import { handleKey, useShortcuts } from './shortcuts';

it('handles a key as soon as its screen is in the document', () => {
  const run = vi.fn();
  function Screen() {
    useShortcuts([{ keys: 'y', label: 'Approve', group: 'ticket', run }]);
    useLayoutEffect(() => {
      handleKey(new KeyboardEvent('keydown', { key: 'y' }));
    }, []);
    return null;
  }
  render(<Screen />);
  expect(run).toHaveBeenCalledOnce();
});
