import { expect, type Page } from '@playwright/test';

/** The new ticket form, operated by keyboard only. */
export class NewTicket {
  constructor(private readonly page: Page) {}

  /** Opens the form with its global shortcut. */
  async open(): Promise<void> {
    await this.page.getByRole('heading', { level: 1 }).first().waitFor(); // shortcuts are not registered before this
    await this.page.keyboard.press('c');
    await expect(this.titled()).toBeFocused();
  }

  titled() {
    return this.page.getByRole('textbox', { name: 'What happened?' });
  }

  field(label: string) {
    return this.page.getByRole('combobox', { name: label });
  }

  /** Tabs to a picker, types the text and selects the first match. */
  async choose(label: string, words: string): Promise<void> {
    await this.tabTo(label);
    await this.page.keyboard.type(words);
    await expect(this.page.getByRole('option').first()).toContainText(words);
    await this.page.keyboard.press('Enter');
  }

  /** Creates a ticket with all required fields. */
  async write(ticket: { title: string; caller: string; channel?: string }): Promise<void> {
    await this.open();
    await this.page.keyboard.type(ticket.title);
    await this.choose('Requester', ticket.caller);
    await this.choose('Channel', ticket.channel ?? 'Phone');
    await this.page.keyboard.press('Control+Enter');
  }

  private async tabTo(label: string): Promise<void> {
    const field = this.field(label);
    for (let stops = 0; stops < 20; stops++) {
      await this.page.keyboard.press('Tab');
      if (await field.evaluate((element) => element === document.activeElement)) return;
    }
    throw new Error(`Tab does not lead to ${label}`);
  }
}
