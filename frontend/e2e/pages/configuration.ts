import { expect, type Locator, type Page } from '@playwright/test';

/** The configuration pages. */
export class Configuration {
  readonly outcome: Locator;
  /** The form of the open entry. */
  readonly form: Locator;
  /** The code editor. */
  readonly code: Locator;
  private readonly main: Locator;

  constructor(private readonly page: Page) {
    this.main = page.getByRole('main');
    this.outcome = page.getByRole('status');
    this.form = page.getByRole('group', { name: 'Form', exact: true });
    this.code = page.getByRole('textbox', { name: /^Text of / });
  }

  /** Follows links from the overview, such as a topic and one of its entries. It starts on any configuration page. */
  async open(...links: string[]): Promise<void> {
    const isOverview = new URL(this.page.url()).pathname === '/configuration';
    for (const name of isOverview ? links : ['Configuration', ...links]) {
      await this.main.getByRole('link', { name, exact: true }).click();
      await this.heading(name).waitFor();
    }
  }

  /** Opens a file in the code editor. */
  async openFile(path: string): Promise<void> {
    await this.open('All files');
    await this.main.getByRole('link', { name: path, exact: true }).click();
    await this.code.waitFor();
  }

  /** Starts a new entry of the open topic with the button `label`. */
  async add(label: string, name: string): Promise<void> {
    await this.page.getByRole('button', { name: label }).first().click();
    await this.page.getByRole('dialog').getByRole('textbox', { name: 'Name' }).fill(name);
    await this.page.keyboard.press('Enter');
    await this.heading(name).waitFor();
    await this.form.waitFor();
  }

  /** Types into an input of the form and confirms with Enter. */
  async enter(name: string, text: string): Promise<void> {
    const field = this.form.getByRole('textbox', { name, exact: true });
    await field.fill(text);
    await field.press('Enter');
  }

  /** Saves the open entry to the draft. */
  async save(): Promise<void> {
    await this.page.getByRole('button', { name: 'Save to draft' }).click();
    await this.waitForSave();
  }

  async show(view: 'Form' | 'YAML'): Promise<void> {
    await this.page.getByRole('radiogroup', { name: 'View' }).getByText(view).click();
    await (view === 'Form' ? this.form : this.code).waitFor();
  }

  /** Reads the code editor's text by copying it, because the editor only renders the lines that are in view. */
  async read(): Promise<string> {
    await this.code.press('Control+a');
    return this.code.evaluate((editor) => {
      const clipboardData = new DataTransfer();
      editor.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
      return clipboardData.getData('text/plain');
    });
  }

  /** Replaces the code editor's text by pasting. */
  async write(text: string): Promise<void> {
    await this.code.press('Control+a');
    await this.code.evaluate((editor, pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }, text);
    await this.page.getByRole('button', { name: 'Discard unsaved edits' }).waitFor();
  }

  /** Checks what the form has written into the YAML, and returns to the form. */
  async expectYaml(...patterns: RegExp[]): Promise<void> {
    await this.show('YAML');
    const text = await this.read();
    for (const pattern of patterns) expect(text).toMatch(pattern);
    await this.show('Form');
  }

  /** Replaces the code editor's text with the result of `change` and saves it to the draft. */
  async edit(change: (text: string) => string): Promise<void> {
    await this.write(change(await this.read()));
    await this.code.press('Control+s');
    await this.waitForSave();
  }

  /** The button that jumps to a validation error in the draft. */
  problem(name: string, line: number): Locator {
    return this.page.getByRole('button', { name: `Go to ${name}, line ${String(line)}` });
  }

  async review(): Promise<void> {
    await this.page.getByRole('button', { name: 'Review and publish' }).click();
    await this.heading('Draft').waitFor();
  }

  get publishButton(): Locator {
    return this.page.getByRole('button', { name: 'Publish to everyone' });
  }

  async publish(message: string): Promise<void> {
    await this.page.getByRole('textbox', { name: 'What changed and why' }).fill(message);
    await this.publishButton.click();
  }

  private heading(name: string): Locator {
    return this.page.getByRole('heading', { level: 1, name, exact: true });
  }

  private async waitForSave(): Promise<void> {
    const disabled = this.page.getByRole('button', { name: 'Save to draft', disabled: true });
    await disabled.waitFor();
    await this.page.getByRole('button', { name: 'Discard unsaved edits' }).waitFor({ state: 'hidden' });
    await disabled.waitFor(); // The first wait may have seen it only while it was saving.
  }
}
