/**
 * Lets a menu that begins with a disabled item take the focus. Mantine tries that item in vain, which leaves the keys to the page: Escape would leave it.
 */
export function focusPastDisabled(menu: HTMLElement | null): void {
  if (menu?.querySelector('[data-menu-item]')?.matches(':disabled') !== true) return;
  setTimeout(() => {
    if (menu.contains(document.activeElement)) return;
    (menu.querySelector<HTMLElement>('[data-menu-item]:not(:disabled)') ?? menu).focus({ preventScroll: true });
  });
}
