/** Reports whether a click is the second of a double click, which could hit a button that has just appeared. */
export function isRepeatedClick(click: { detail: number }): boolean {
  return click.detail > 1;
}

/** Icon buttons with the same name count as one, because a button such as "Next ticket" is replaced with the page that it leaves. */
function isSameControl(control: Element, other: Element | null): boolean {
  const iconName = control.textContent === '' ? control.getAttribute('aria-label') : null;
  return control === other || (iconName !== null && iconName === other?.getAttribute('aria-label'));
}

/**
 * Ignores the second click of a double click if another button or link has moved under the pointer, as the next row's does when the first
 * click removes a row. Repeated clicks on one control still count.
 */
export function ignoreDisplacedClicks(root: HTMLElement): void {
  let first: Element | null = null;
  const guard = (event: MouseEvent) => {
    const control = event.target instanceof Element ? event.target.closest('button, a') : null;
    if (event.detail === 1) first = control;
    if (!isRepeatedClick(event) || control === null || isSameControl(control, first)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  root.addEventListener('mousedown', guard, true); // it would move the focus, and with it the shortcuts
  root.addEventListener('click', guard, true);
}
