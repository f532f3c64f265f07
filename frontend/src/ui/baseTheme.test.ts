import { DEFAULT_THEME } from '@mantine/core';
import { expect, it } from 'vitest';
import { cssVariables } from './baseTheme';
import { colors } from './tokens';

it.each(['light', 'dark'] as const)('sets a disabled button off from every surface in the %s theme', (scheme) => {
  const fill = cssVariables(DEFAULT_THEME)[scheme]['--mantine-color-disabled'];
  expect(fill).toBeDefined();
  expect([colors.canvas, colors.sunken, colors.raised].map((surface) => surface[scheme])).not.toContain(fill);
});
