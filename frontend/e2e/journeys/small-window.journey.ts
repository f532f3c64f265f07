import { TicketPage } from '../pages/ticket';
import { accessibilityViolations } from '../support/accessibility';
import { navigateInApp } from '../support/tour';
import { expect, journey } from '../support/world';

journey(
  'menus and pickers that a shortcut opens are visible, and board cards show their due time',
  async ({ world }) => {
    const { page, device } = await world.site('A', { tickets: 200 });
    const { id } = await device.incident({ title: 'Screen flickers' });
    await navigateInApp(page, `/tickets/${id}`);
    await page.getByRole('button', { name: 'Log time' }).scrollIntoViewIfNeeded();
    await expect(new TicketPage(page).status).not.toBeInViewport();
    await page.keyboard.press('s');
    await expect(page.getByRole('menu')).toBeInViewport();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('menu')).toBeHidden();

    await page.keyboard.press('a');
    await expect(page.getByRole('option').nth(2)).toBeInViewport({ ratio: 1 });
    expect(await accessibilityViolations(page, false)).toEqual([]);

    const german = (await world.open(device, { locale: 'de-DE' })).page;
    await navigateInApp(german, '/tickets?as=board&by=status');
    const card = german.getByRole('link', { name: /finance folder.*Nicht zugewiesen/ });
    await expect.poll(() => card.evaluate((link) => link.scrollWidth - link.clientWidth)).toBe(0);
  },
);
