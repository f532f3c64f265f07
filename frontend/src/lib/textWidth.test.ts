import { expect, it } from 'vitest';
import { textWidth } from './textWidth';

it.each([
  // widths measured by a browser in the UI font
  ['INC-LYO-00006', 101],
  ['Network and Security', 134],
  ['Mara Lindqvist', 91],
  ['Außer Betrieb', 85],
  ['Illicit', 28],
])('estimates the width of %s', (text, measured) => {
  expect(Math.abs(textWidth(text) - measured) / measured).toBeLessThan(0.08);
});
