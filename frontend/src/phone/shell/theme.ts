import { type CSSVariablesResolver, mergeThemeOverrides } from '@mantine/core';
import { baseTheme, cssVariables } from '@/ui/baseTheme';
import { colors } from '@/ui/tokens';

const large = { defaultProps: { size: 'lg' } };
const controls = ['Input', 'InputWrapper', 'TextInput', 'Textarea', 'NativeSelect', 'Checkbox', 'Radio', 'Switch'];
const fontFamily = 'system-ui, sans-serif';

/** The desktop's theme with controls that are 50 px high. Text in inputs has at least 16 px, below which iOS zooms the page. */
export const phoneTheme = mergeThemeOverrides(baseTheme, {
  fontFamily,
  headings: { fontFamily },
  fontSizes: { xs: '14px', sm: '16px', md: '16px', lg: '17px' },
  components: {
    ...Object.fromEntries(controls.map((name) => [name, large])),
    Button: {
      ...large,
      styles: {
        root: { padding: '6px 16px', height: 'auto', minHeight: 50, alignContent: 'center' },
        label: { whiteSpace: 'normal', lineHeight: 1.2 },
      },
    },
  },
});

/** Grey text and thin lines disappear in sunlight, so the phone's are stronger than the desktop's. */
const contrast = (grey: string, line: string) => ({
  '--hf-muted': grey,
  '--hf-faint': grey,
  '--mantine-color-dimmed': grey,
  '--mantine-color-default-border': line,
});

export const phoneVariables: CSSVariablesResolver = (theme) => {
  const { variables, light, dark } = cssVariables(theme);
  return {
    variables: {
      ...variables,
      '--hf-type-xs': '14px',
      '--hf-type-sm': '16px',
      '--hf-type-md': '17px',
      '--hf-type-lg': '18px',
    },
    light: { ...light, ...contrast(theme.colors.gray[7], colors.lineStrong.light) },
    dark: { ...dark, ...contrast(theme.colors.dark[1], colors.lineStrong.dark) },
  };
};
