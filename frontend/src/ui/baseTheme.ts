import { createTheme, type CSSVariablesResolver } from '@mantine/core';
import {
  accentSteps,
  colors,
  darkSteps,
  fontCode,
  fontText,
  graySteps,
  layout,
  lineHeight,
  motion,
  radius,
  shadows,
  space,
  type,
} from './tokens';

/** The colours, type and spacing that the desktop and the phone app share. */
export const baseTheme = createTheme({
  primaryColor: 'accent',
  primaryShade: { light: 7, dark: 8 },
  colors: { accent: accentSteps, gray: graySteps, dark: darkSteps },
  fontFamily: fontText,
  fontFamilyMonospace: fontCode,
  fontSizes: { xs: type.xs, sm: type.sm, md: type.md, lg: type.lg, xl: type.xl },
  lineHeights: { xs: lineHeight, sm: lineHeight, md: lineHeight, lg: lineHeight, xl: lineHeight },
  spacing: { xs: space[2], sm: space[3], md: space[4], lg: space[6], xl: space[8] },
  radius: { xs: '3px', sm: '4px', md: radius, lg: radius, xl: radius },
  defaultRadius: 'md',
  headings: { fontFamily: fontText, fontWeight: '600' },
  focusRing: 'auto',
  respectReducedMotion: true,
});

/** Returns the CSS variables of one colour scheme: the `--hf-` colours and shadow, and the overrides of Mantine's own. */
function variablesOf(scheme: 'light' | 'dark'): Record<string, string> {
  const own = Object.entries(colors).map(([name, value]) => [`--hf-${name}`, value[scheme]]);
  return {
    ...(Object.fromEntries(own) as Record<string, string>),
    '--hf-shadow': shadows.floating[scheme],
    '--mantine-color-body': colors.canvas[scheme],
    '--mantine-color-text': colors.text[scheme],
    '--mantine-color-dimmed': colors.muted[scheme],
    '--mantine-color-placeholder': colors.faint[scheme],
    '--mantine-color-default': colors.raised[scheme],
    '--mantine-color-default-hover': colors.hover[scheme],
    '--mantine-color-default-color': colors.text[scheme],
    '--mantine-color-default-border': colors.line[scheme],
    // Mantine's own dark shade is the colour of cards and dialogs, on which a disabled button would have no shape.
    '--mantine-color-disabled': colors.line[scheme],
    '--mantine-color-error': colors.bad[scheme],
    // Alerts have the same backgrounds as the other warnings and errors.
    '--mantine-color-yellow-light': colors.riskSoft[scheme],
    '--mantine-color-red-light': colors.badSoft[scheme],
    '--mantine-color-anchor': colors.accent[scheme],
    // Mantine's own shade is almost white in dark mode, in which a button without a border looks like a heading.
    ...(scheme === 'dark' && { '--mantine-color-accent-light-color': colors.accent.dark }),
    '--mantine-shadow-md': shadows.floating[scheme],
  };
}

/** Exposes the tokens as CSS variables: `--hf-<colour>`, `--hf-space-<n>`, `--hf-type-<size>` and the frame's dimensions. */
export const cssVariables: CSSVariablesResolver = () => ({
  variables: {
    ...(Object.fromEntries(Object.entries(space).map(([n, v]) => [`--hf-space-${n}`, v])) as Record<string, string>),
    ...(Object.fromEntries(Object.entries(type).map(([n, v]) => [`--hf-type-${n}`, v])) as Record<string, string>),
    '--hf-radius': radius,
    '--hf-motion': motion,
    '--hf-code': fontCode,
    '--hf-sidebar': layout.sidebar,
    '--hf-sidebar-folded': layout.sidebarFolded,
    '--hf-topbar': layout.topbar,
    '--hf-properties': layout.properties,
  },
  light: variablesOf('light'),
  dark: variablesOf('dark'),
});
