import { NewTicket } from '../pages/newTicket';
import { TicketPage } from '../pages/ticket';
import { expect, journey } from '../support/world';

journey('What is typed goes where its author means it', async ({ world }) => {
  const { device, page, frame } = await world.site('A', { starter: true });
  const { id } = await device.incident({ title: 'VPN drops' });
  await page.goto(`${new URL(page.url()).origin}/tickets/${id}`);
  const ticket = new TicketPage(page);
  await expect(ticket.title).toHaveText('VPN drops');

  await journey.step('Words behind Ctrl K are for the palette, although it is not drawn yet', async () => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type('renamed');
    await expect(frame.palette.getByRole('combobox')).toHaveValue('renamed');
    await page.keyboard.press('Escape');
    await expect(frame.palette).toBeHidden();
    await expect(ticket.title).toHaveText('VPN drops');
  });

  await journey.step('A call is written down without looking up, with a caller whom nobody knows', async () => {
    await page.keyboard.press('c');
    await page.keyboard.type('Printer jams');
    await expect(new NewTicket(page).titled()).toHaveValue('Printer jams');
    await page.keyboard.press('Tab');
    await page.keyboard.type('Paper sticks out.');
    await expect(page.getByRole('textbox', { name: 'Description' })).toHaveValue('Paper sticks out.');
    await new NewTicket(page).choose('Requester', 'Nora New');
    await new NewTicket(page).choose('Channel', 'Pho');
    await expect(new NewTicket(page).field('Channel')).toHaveValue('Phone');
    await page.keyboard.press('Control+Enter');
    await expect(ticket.title).toHaveText('Printer jams');
    await expect(page.getByRole('complementary', { name: 'Properties' }).getByText('Nora New')).toBeVisible();
  });
});
