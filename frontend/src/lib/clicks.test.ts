import { fireEvent } from '@testing-library/react';
import { expect, it } from 'vitest';
import { ignoreDisplacedClicks } from './clicks';

it.each([
  ['a double click on one button', 'a', 2, 'aa'],
  ['a double click that ends on another button', 'b', 2, 'a'],
  ['a double click on an icon button that is replaced', 'c', 2, 'ac'],
  ['single clicks on two buttons', 'b', 1, 'ab'],
  ['a click and then the keyboard', 'b', 0, 'ab'],
] as const)('handles %s', (_, second, detail, expected) => {
  const root = document.createElement('div');
  const buttons = {
    a: document.createElement('button'),
    b: document.createElement('button'),
    c: document.createElement('button'),
  };
  let clicked = '';
  for (const [name, button] of Object.entries(buttons)) {
    button.addEventListener('click', () => (clicked += name));
    button.setAttribute('aria-label', name === 'b' ? 'Delete' : 'Next');
    root.append(button);
  }
  ignoreDisplacedClicks(root);
  fireEvent.click(buttons.a, { detail: 1 });
  fireEvent.click(buttons[second], { detail });
  expect(clicked).toBe(expected);
});
