/**
 * The stack of open dialogs, menus and popovers. It moves the focus into an overlay, gives Escape to the topmost one only, and returns the
 * focus when one closes.
 */

const controls = 'a[href], button, input:not([type="hidden"]):not([type="file"]), select, textarea, [tabindex]';
const fields = 'input, select, textarea, [role="textbox"]';

/** The element marked with `data-autofocus`, or else the first enabled control that `prefer` matches, or else the first of any sort. */
function initialTarget(overlay: HTMLElement, prefer: string): HTMLElement {
  const enabled = [...overlay.querySelectorAll<HTMLElement>(controls)].filter(
    (control) => !control.matches(':disabled'),
  );
  return (
    overlay.querySelector<HTMLElement>('[data-autofocus]') ??
    enabled.find((control) => control.matches(prefer)) ??
    enabled.find((control) => control.tabIndex >= 0) ??
    overlay
  );
}

/**
 * Moves an overlay's `data-autofocus` attribute to the target. Mantine focuses that element after a delay, which would otherwise undo a
 * quick Tab.
 */
function mark(overlay: HTMLElement, target: EventTarget | null): void {
  if (!(target instanceof HTMLElement)) return;
  for (const marked of overlay.querySelectorAll('[data-autofocus]')) marked.removeAttribute('data-autofocus');
  target.setAttribute('data-autofocus', 'true');
}

interface Overlay {
  element: HTMLElement;
  /** where the focus can return, best first: a dialog's opener is often an item of a menu that has closed since */
  openers: readonly Element[];
  /** Without it, the overlay either ignores Escape or closes itself, as Mantine's menus and popovers do. */
  onEscape?: (() => void) | undefined;
}

/** From bottom to top. An overlay that has closed stays until the focus has returned, so that the next one can inherit its openers. */
let stack: Overlay[] = [];
const topOverlay = () => stack.findLast(({ element }) => element.isConnected);

/** The element from which the focus first entered each overlay. A field with `autoFocus` takes it before the overlay is on the stack. */
const enteredFrom = new WeakMap<Element, EventTarget | null>();

document.addEventListener('focusin', ({ target, relatedTarget }) => {
  const overlay = target instanceof Element ? target.closest('[role="dialog"], [role="menu"], dialog') : null;
  if (overlay !== null && !enteredFrom.has(overlay)) enteredFrom.set(overlay, relatedTarget);
});

window.addEventListener(
  'keydown',
  (event) => {
    const { key, isComposing, target } = event;
    // A field with an open list has this attribute, because Escape closes the list first.
    const isTaken = target instanceof Element && target.matches('[data-mantine-stop-propagation="true"]');
    const overlay = topOverlay();
    if (key !== 'Escape' || isComposing || isTaken || overlay?.onEscape === undefined) return;
    // The overlay may have lost the focus, and is gone when the key reaches the page's shortcuts.
    if (!(target instanceof Node && overlay.element.contains(target))) event.preventDefault();
    overlay.onEscape();
  },
  { capture: true },
);

/** Puts an overlay on the stack unless it is there, and focuses it, preferring a control that matches the selector `prefer`. */
function push(element: HTMLElement, prefer: string, onEscape?: () => void): void {
  if (stack.some((overlay) => overlay.element === element)) return;
  const opener = enteredFrom.has(element) ? enteredFrom.get(element) : document.activeElement;
  const isUsable = opener instanceof Element && opener !== document.body;
  stack.push({ element, openers: [...(isUsable ? [opener] : []), ...(stack.at(-1)?.openers ?? [])], onEscape });
  // Mantine focuses an overlay from a timer. Browsers handle input before timers, so a quick key would run a shortcut on the page below.
  queueMicrotask(() => {
    const target = initialTarget(element, prefer);
    mark(element, target);
    element.addEventListener('focusin', (event) => {
      mark(element, event.target);
    });
    target.focus({ preventScroll: true });
  });
}

/** Focuses `target` unless something else has taken the focus. */
export function restoreFocus(target: Element | null | undefined): void {
  if (document.activeElement === document.body && target instanceof HTMLElement) target.focus({ preventScroll: true });
}

/** Long enough for the key that closed an overlay not to press its opener again. */
const returnDelayMs = 10;

/** Returns the focus from the overlays that have left the page: to the overlay below at once, or else to an opener. */
export function overlayClosed(): void {
  queueMicrotask(() => {
    const closed = stack.filter(({ element }) => !element.isConnected);
    if (closed.length === 0) return;
    restoreFocus(topOverlay()?.element.querySelector('[data-autofocus]'));
    setTimeout(() => {
      const last = stack.findLast((overlay) => closed.includes(overlay));
      stack = stack.filter((overlay) => !closed.includes(overlay));
      if (stack.length === 0) restoreFocus(last?.openers.find((opener) => opener.isConnected));
    }, returnDelayMs);
  });
}

/** Puts a dialog on the stack and focuses its first field, or else its close button. Call `overlayClosed` when it unmounts. */
export function dialogOpened(dialog: HTMLElement, onEscape?: () => void): void {
  push(dialog, fields, onEscape);
}

/** A ref for a menu's dropdown, which focuses the first enabled item. */
export function menuRef(menu: HTMLElement | null): void {
  if (menu === null) overlayClosed();
  else push(menu, '[data-menu-item]');
}

/** A ref for a popover's dropdown, which focuses its first control. The option list of a combobox leaves the focus in its input. */
export function popoverRef(dropdown: HTMLElement | null): void {
  if (dropdown === null) overlayClosed();
  else if (dropdown.matches('[role="dialog"]')) push(dropdown, '[data-autofocus]');
}
