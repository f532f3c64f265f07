import { NewTicket } from '../pages/newTicket';
import { TicketPage } from '../pages/ticket';
import { expect, journey } from '../support/world';

journey('a closed ticket is followed up by one click', async ({ world }) => {
  const { page } = await world.site('A', { starter: true });
  await new NewTicket(page).write({ title: 'Screen flickers', caller: 'Ada' });
  const ticket = new TicketPage(page);
  await expect(ticket.title).toHaveText('Screen flickers');
  const old = page.url();
  await ticket.step('Cancel ticket', { text: 'Cancellation reason', words: 'Stopped by itself' });
  await page.getByRole('button', { name: 'Create follow-up' }).click();
  await expect(page).not.toHaveURL(old);
  await expect(ticket.title).toHaveText('Screen flickers');
  await expect(ticket.status).toHaveText('New');
  await expect(page.getByRole('region', { name: 'Links' })).toContainText('INC-LYO-00001');
});
