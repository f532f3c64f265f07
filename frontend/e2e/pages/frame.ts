import { expect, type Locator, type Page } from '@playwright/test';

const underAdministration = ['Configuration', 'Integrations', 'Modules', 'Devices', 'Invitations', 'Backups'];

/** The app shell around every screen. */
export class Frame {
  readonly chip: Locator;
  readonly palette: Locator;
  readonly sidebar: Locator;

  constructor(private readonly page: Page) {
    this.chip = page.getByRole('button', { name: /^Sync: / });
    this.palette = page.getByRole('dialog', { name: 'Search and commands' });
    this.sidebar = page.getByRole('navigation', { name: 'Main navigation' });
  }

  /** Navigates with the sidebar, opening the entry's group if necessary, and waits for the new screen. */
  async goTo(place: string): Promise<void> {
    if (underAdministration.includes(place)) {
      await this.goTo('Administration');
      const card = this.page.getByRole('main').getByRole('link', { name: place, exact: true });
      await card.click();
      await this.page.getByRole('heading', { level: 1, name: 'Administration' }).waitFor({ state: 'hidden' });
      await this.page.getByRole('heading', { level: 1 }).waitFor();
      return;
    }
    const link = this.sidebar.getByRole('link', { name: place, includeHidden: true });
    await link.waitFor({ state: 'attached' });
    await link.evaluate((target) => target.closest('details:not([open])')?.querySelector('summary')?.click());
    const heading = this.page.getByRole('heading', { level: 1 });
    const leaves = await link.evaluate((target: HTMLAnchorElement) => target.pathname !== location.pathname);
    // A heading need not repeat the link's label, but every path has a heading element of its own.
    const [previous] = leaves ? await heading.elementHandles() : [];
    await link.click();
    await previous?.waitForElementState('hidden');
    await heading.waitFor();
  }

  /** Opens the palette with its shortcut and waits until its input has the focus. */
  async openPalette(): Promise<void> {
    await this.page.keyboard.press('Control+k');
    await expect(this.palette.getByRole('combobox')).toBeFocused();
  }

  /** Types into the open palette and waits for the matching records, whose arrival moves the options below them. */
  async searchPalette(text: string): Promise<void> {
    await this.page.keyboard.type(text);
    await expect(this.palette.getByRole('combobox')).toHaveValue(text);
    await expect(this.palette.getByRole('listbox')).toHaveAttribute('aria-busy', 'false');
  }

  /** The toast with the given text. */
  toast(text: string | RegExp): Locator {
    return this.page.getByRole('status').filter({ hasText: text });
  }

  /** Sets the "Work offline" switch in the sync chip's popover. */
  async workOffline(offline: boolean): Promise<void> {
    await this.chip.click();
    const form = this.page.getByRole('group', { name: 'Sync', exact: true });
    const control = form.getByRole('switch', { name: 'Work offline' });
    await control.click();
    await expect(control).toBeChecked({ checked: offline });
    await this.page.keyboard.press('Escape');
    await form.waitFor({ state: 'hidden' });
  }
}
