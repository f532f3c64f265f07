const scheme = 'data-mantine-color-scheme';

/** Switches to the light theme while printing: backgrounds are not printed, so light text would be invisible. */
export function printInLightTheme(): void {
  let shown: string | null = null;
  window.addEventListener('beforeprint', () => {
    shown = document.documentElement.getAttribute(scheme);
    document.documentElement.setAttribute(scheme, 'light');
  });
  window.addEventListener('afterprint', () => {
    if (shown !== null) document.documentElement.setAttribute(scheme, shown);
  });
}
