import { TicketPage } from '../pages/ticket';
import { accessibilityViolations } from '../support/accessibility';
import { type Desktop, expect, journey } from '../support/world';

interface Created {
  id: string;
}

/** How soon another desktop hears of it. */
const soon = { timeout: 10_000 };

/** A live service of the starter pack's name, that Blaise answers for. */
async function computers(a: Desktop, b: Desktop): Promise<string> {
  const owner = await b.device.call<{ person: Created }>('GET', '/me');
  const team = await a.device.call<Created>('POST', '/records/team', { fields: { title: 'Workplace' } });
  const { id } = await a.device.call<Created>('POST', '/records/service', {
    fields: {
      title: 'Computers',
      owner: owner.person.id,
      team: team.id,
      sla: 'standard',
      continuity_class: 'important',
    },
  });
  await a.device.call('POST', `/records/${id}/changes`, {
    action: 'transition',
    changes: [{ op: 'transition', field: 'stage', from: 'pipeline', to: 'live', with: {} }],
  });
  return id;
}

async function ask(a: Desktop, service: string, model: string): Promise<string> {
  const { page } = a;
  await page.goto(new URL(`/catalogue/${service}`, page.url()).href);
  await page
    .getByRole('region', { name: 'Request this service' })
    .getByRole('link', { name: 'Request a laptop' })
    .click();
  await page.getByRole('radio', { name: 'First laptop' }).check();
  await expect(page.getByText('Free of charge')).toHaveCount(0);
  await expect(page.getByLabel('Asset tag or name of the old laptop')).toHaveCount(0);
  await page.getByRole('radio', { name: model }).check();
  await page.getByLabel('Additional monitors').fill('2');
  return page.url();
}

journey(
  'a laptop is requested with a form, approved offline with one key and fulfilled, and another is rejected',
  async ({ world }) => {
    const { a, b } = await world.office();
    await a.device.waitForUserOf(b.device);
    // Blaise is the only approver, although the form also asks Finance.
    await a.device.call('POST', '/config/roles', { op: 'enable', name: 'shared_approver' });
    await a.device.call('POST', '/config/publish', { message: 'Let one person approve' });
    const service = await computers(a, b);
    await ask(a, service, 'Standard laptop');
    await expect(a.page.getByText('Total cost: 1,260.00 EUR one-off')).toBeVisible();
    await a.page.getByLabel('Additional monitors').fill('99');
    await expect(a.page.getByText(/^Enter a number from 0 to \d\.$/)).toBeVisible();
    await a.page.getByLabel('Additional monitors').fill('2');
    await a.frame.workOffline(true);
    await a.page.getByRole('button', { name: 'Submit request' }).click();
    const card = a.page.getByRole('region', { name: 'Approval' });
    await expect(card).toContainText('Blaise Pascal has not responded yet');
    await expect(a.page.getByRole('img', { name: 'Not synced yet' }).first()).toBeVisible();
    await a.frame.workOffline(false);

    await expect(a.page.getByRole('img', { name: 'Not synced yet' })).toHaveCount(0, soon);
    await expect(card).toContainText('Blaise Pascal has not responded yet', soon);
    await expect(a.page.getByText('Additional monitors: 2 (360.00 EUR one-off)')).toBeVisible();
    await expect(a.page.getByRole('region', { name: 'Description' })).not.toContainText('1260.00');
    await expect(a.page.getByText('Total cost: 1,260.00 EUR one-off')).toBeVisible();
    await expect(card.getByRole('button', { name: 'Approve' })).toHaveCount(0);

    const waiting = b.page.getByRole('list', { name: 'Awaiting your approval' });
    await b.page.goto(new URL('/inbox', b.page.url()).href);
    await expect(waiting).toContainText('Standard laptop', soon);
    expect(await accessibilityViolations(b.page, false)).toEqual([]);
    await b.frame.workOffline(true);
    await waiting.getByRole('link', { name: 'Standard laptop' }).click();
    const his = b.page.getByRole('region', { name: 'Approval' });
    await expect(his).toContainText('has not responded yet');
    await b.page.keyboard.press('y');
    await expect(his).toContainText('Blaise Pascal approved');
    await expect(card).toContainText('has not responded yet');
    await b.frame.workOffline(false);
    await expect(card).toContainText('Blaise Pascal approved', soon);
    await expect(a.page.getByRole('button', { name: /Approved/ }).first()).toBeVisible(soon);

    const tasks = a.page.getByRole('list', { name: 'Tasks' });
    await expect(tasks).toContainText('after “Order: Standard laptop”', soon);
    for (const title of [
      'Order: Standard laptop',
      'Set up the laptop and sign in once',
      'Hand over the laptop and check it out to the user',
    ]) {
      const box = tasks.getByRole('checkbox', { name: `Done: ${title}` });
      await box.click();
      await expect(box).toBeChecked(soon);
    }
    await expect(a.page.getByRole('button', { name: /Fulfilled/ }).first()).toBeVisible(soon);
    await expect(a.page.getByText('The laptop has been handed over.').first()).toBeVisible();

    await ask(a, service, 'High-performance laptop');
    await a.page.getByRole('button', { name: 'Submit request' }).click();
    await expect(a.page.getByText('This field is required.')).toBeVisible();
    await a.page.getByLabel('Intended use').fill('Cut films');
    await a.page.getByRole('button', { name: 'Submit request' }).click();
    await b.page.goto(new URL('/inbox', b.page.url()).href);
    await expect(waiting).toContainText('High-performance laptop', soon);
    await waiting.getByRole('link', { name: /^High-performance laptop/ }).focus();
    await b.page.keyboard.press('q');
    await b.page.getByLabel('Reason for rejection').fill('The one in room 12 is free');
    await b.page.keyboard.press('Enter');
    await expect(waiting).toHaveCount(0);
    await expect(card).toContainText('The one in room 12 is free', soon);
    await expect(a.page.getByRole('complementary')).toContainText('The one in room 12 is free', soon);

    await journey.step('the essentials of a rejected request fit 1280×800, in English and German', async () => {
      const { pathname } = new URL(a.page.url());
      const ticket = new TicketPage(a.page);
      for (const text of ['Asked Blaise', 'Looked in room 12', 'Found it', 'Please collect it'])
        await ticket.say('note', text);
      for (const [locale, rejected] of [
        ['en-GB', /rejected/i],
        ['de-DE', /abgelehnt/i],
      ] as const) {
        const { page } = await world.open(a.device, { locale });
        await page.goto(new URL(pathname, page.url()).href);
        const shown = (text: string | RegExp) => page.getByRole('main').getByText(text).filter({ visible: true });
        const fields = ['assignee', 'team', 'priority', 'service', 'category'].map((name) =>
          page.locator(`[data-field=${name}]`),
        );
        // Each of these fails if it matches twice, so they also check that no fact is repeated.
        for (const fact of [
          shown('Please collect it'),
          shown(rejected),
          shown('The one in room 12 is free'),
          ...fields,
        ])
          await expect(fact).toBeInViewport({ ratio: 1 });
        await page.close();
      }
    });

    // Whom the owner of the service has named decides in their place.
    const blaise = await b.device.call<{ person: Created }>('GET', '/me');
    const owner = await a.device.call<Created>('POST', '/records/person', {
      fields: { title: 'Nora Okafor', deputy: blaise.person.id },
    });
    await a.device.call('POST', `/records/${service}/changes`, {
      changes: [{ op: 'set', field: 'owner', value: owner.id }],
    });
    await ask(a, service, 'Standard laptop');
    await a.page.getByRole('button', { name: 'Submit request' }).click();
    await waiting.getByRole('link', { name: 'Standard laptop' }).click();
    await expect(his).toContainText('You are deciding on behalf of Nora Okafor.');
    await his.getByRole('button', { name: 'Approve' }).click();
    await expect(card).toContainText('by Blaise Pascal', soon);
  },
);
