import {
  Alert,
  Button,
  Checkbox,
  createTheme,
  Input,
  Kbd,
  type MantineThemeOverride,
  Menu,
  mergeThemeOverrides,
  Modal,
  Popover,
  Switch,
  Tooltip,
} from '@mantine/core';
import { baseTheme } from './baseTheme';
import { menuRef, popoverRef } from './overlays';
import { type } from './tokens';

/**
 * With a transition, Mantine mounts an overlay one frame late and keeps it after it has closed; keys typed in between go astray.
 * Overlays fade in by a CSS animation instead.
 */
const transitionProps = { duration: 0 };

export const tooltipDelayMs = 400;

export const theme = createTheme({
  ...baseTheme,
  components: {
    // A title in the alert's own colour has too little contrast, especially in yellow.
    Alert: Alert.extend({ styles: { title: { color: 'var(--mantine-color-text)' } } }),
    // The smallest buttons are 24 px high, the minimum size of a touch target.
    Button: Button.extend({
      defaultProps: { size: 'xs' },
      vars: (_theme, { size }) => ({ root: size === 'compact-xs' ? { '--button-height': '24px' } : {} }),
    }),
    Input: Input.extend({ defaultProps: { size: 'xs' } }),
    InputWrapper: Input.Wrapper.extend({
      defaultProps: { size: 'xs' },
      styles: { description: { fontSize: type.xs }, error: { fontSize: type.xs } },
    }),
    Checkbox: Checkbox.extend({ styles: { description: { fontSize: type.xs } } }),
    Switch: Switch.extend({ defaultProps: { size: 'sm' } }),
    Kbd: Kbd.extend({ defaultProps: { size: 'xs' } }),
    Tooltip: Tooltip.extend({
      defaultProps: { openDelay: tooltipDelayMs, withArrow: false, events: { hover: true, focus: true, touch: false } },
    }),
    Menu: Menu.extend({
      defaultProps: { withInitialFocusPlaceholder: false, returnFocus: false, shadow: 'md', transitionProps },
    }),
    MenuDropdown: { defaultProps: { ref: menuRef } },
    PopoverDropdown: { defaultProps: { ref: popoverRef } },
    Popover: Popover.extend({ defaultProps: { shadow: 'md', transitionProps } }),
    // A list grows as search results arrive, and must then move to the side that has room.
    Combobox: { defaultProps: { preventPositionChangeWhenVisible: false } },
    Modal: Modal.extend({
      defaultProps: { transitionProps, overlayProps: { backgroundOpacity: 0.35 } },
    }),
    // A header element would be a second banner landmark.
    ModalHeader: { defaultProps: { component: 'div' } },
    Tabs: { defaultProps: { keepMounted: false } },
  },
});

/** Returns the theme with translated labels for Mantine's built-in close and clear buttons. */
export function localisedTheme(words: { close: string; clear: string }): MantineThemeOverride {
  const clearButtonProps = { 'aria-label': words.clear };
  return mergeThemeOverrides(theme, {
    components: {
      Modal: Modal.extend({ defaultProps: { closeButtonProps: { 'aria-label': words.close } } }),
      // Their `extend` functions would add these components to the script that the start waits for.
      Select: { defaultProps: { clearButtonProps } },
      MultiSelect: { defaultProps: { clearButtonProps } },
      TagsInput: { defaultProps: { clearButtonProps } },
    },
  });
}
