import type { Page } from '@playwright/test';

/** The first screen of a device without a site. */
export class FirstRun {
  constructor(private readonly page: Page) {}

  async startSite(site: {
    name: string;
    code: string;
    person: string;
    zone?: string;
    starter?: boolean;
    encrypt?: boolean;
  }): Promise<void> {
    await this.page.getByRole('button', { name: 'Create an organisation' }).click();
    const form = this.page.getByRole('form', { name: 'Create an organisation' });
    await form.getByLabel('Site name').fill(site.name);
    await form.getByLabel('Site code').fill(site.code);
    await form.getByLabel('Your name').fill(site.person);
    if (site.zone !== undefined) {
      await form.getByRole('combobox', { name: 'Time zone' }).fill(site.zone);
      await this.page.getByRole('option', { name: site.zone }).click();
    }
    await form.getByLabel('Include the starter pack').setChecked(site.starter ?? true);
    await form.getByLabel('Encrypt the data on this computer').setChecked(site.encrypt ?? false);
    await form.getByRole('button', { name: 'Create organisation' }).click();
    // This imports the starter pack, so it takes far longer than an ordinary action.
    await form.waitFor({ state: 'hidden', timeout: 60_000 });
  }

  async exploreSample(): Promise<void> {
    await this.page.getByRole('button', { name: 'Explore a sample' }).click();
    await this.page.getByRole('region', { name: 'Sample', exact: true }).waitFor({ timeout: 90_000 });
  }

  /** The recovery key and recovery code, which are shown once, and the controls to confirm that they are written down. */
  get secrets() {
    const form = this.page.getByRole('form', { name: /^Write down/ });
    return {
      key: form.getByRole('status', { name: 'Recovery key' }),
      code: form.getByRole('status', { name: 'Recovery code' }),
      written: form.getByLabel(/^I have written (it|both) down$/),
      go: form.getByRole('button', { name: 'Open Holdfast' }),
    };
  }

  /** Confirms that the secrets are written down and opens the app. */
  async goOn(): Promise<void> {
    await this.secrets.written.check();
    await this.secrets.go.click();
  }

  async join(invite: string, person: string, device: string): Promise<void> {
    await this.page.getByRole('button', { name: 'Join with an invitation' }).click();
    const form = this.page.getByRole('form', { name: 'Join with an invitation' });
    await form.getByLabel('Invitation').fill(invite);
    await form.getByLabel('Your name').fill(person);
    await form.getByLabel('Device name').fill(device);
    await form.getByRole('button', { name: 'Join', exact: true }).click();
    await form.waitFor({ state: 'hidden' });
  }
}
