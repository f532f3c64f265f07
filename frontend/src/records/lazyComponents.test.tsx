import { render, screen } from '@testing-library/react';
import { Component, type ReactNode } from 'react';
import { expect, it, vi } from 'vitest';
import { lazyComponents, MissingCodeError } from './lazyComponents';

const module = { Greeting: ({ name }: { name: string }) => <p>Hello {name}</p>, Farewell: () => <p>Goodbye</p> };

class Boundary extends Component<{ children: ReactNode }, { error?: unknown }> {
  override state: { error?: unknown } = {};
  static getDerivedStateFromError = (error: unknown) => ({ error });
  override render() {
    return this.state.error instanceof MissingCodeError ? <p>Reload</p> : this.props.children;
  }
}

it('loads a module once, when its first component is shown', async () => {
  const importModule = vi.fn(() => Promise.resolve(module));
  const { Greeting, Farewell } = lazyComponents(importModule);
  expect(importModule).not.toHaveBeenCalled();
  render(<Greeting name="Ada" />);
  await screen.findByText('Hello Ada');
  render(<Farewell />);
  expect(screen.getByText('Goodbye')).toBeVisible();
  expect(importModule).toHaveBeenCalledOnce();
});

it('throws a recognisable error if the code cannot be loaded', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const { Farewell } = lazyComponents<typeof module>(() => Promise.reject(new TypeError('Failed to fetch')));
  render(
    <Boundary>
      <Farewell />
    </Boundary>,
  );
  expect(await screen.findByText('Reload')).toBeVisible();
});
