import type { Page } from '@playwright/test';
import { navigateInApp } from '../support/tour';
import { expect, journey } from '../support/world';

/** Logs time on the ticket that is open. */
async function logTime(page: Page, duration: string): Promise<void> {
  await page.getByRole('button', { name: 'Log time' }).click();
  await page.getByRole('textbox', { name: 'Duration' }).fill(duration);
  await page.getByRole('button', { name: 'Save entry' }).click();
  await expect(page.getByRole('button', { name: 'Save entry' })).toBeHidden();
}

journey('visits planned offline reach the technician, and the time that both log adds up', async ({ world }) => {
  const { a, b } = await world.office();
  await a.device.waitForUserOf(b.device);
  const { id } = await a.device.incident({ title: 'Projector flickers' });
  await a.device.incident({ title: 'Door reader is dead' });
  await b.device.waitForRecord(id);
  await a.frame.workOffline(true);

  const { page } = a;
  await a.frame.goTo('Dispatch board');
  const unplanned = page.getByRole('region', { name: 'Unplanned' });
  const row = (name: string) => page.getByRole('group', { name });
  const visit = (name: string, text: RegExp) => row(name).getByRole('button', { name: text });
  const ten = await page.getByText('10:00', { exact: true }).boundingBox();
  const track = row('Blaise Pascal').locator('[data-track]');
  const x = (ten?.x ?? 0) - ((await track.boundingBox())?.x ?? 0);
  await unplanned.getByRole('button', { name: /Projector/ }).dragTo(track, { targetPosition: { x, y: 20 } });
  await expect(visit('Blaise Pascal', /Projector flickers, 10:00.+11:00/)).toBeVisible();

  // The same without dragging, and with the keyboard.
  const today = await page.getByRole('textbox', { name: 'Date' }).inputValue();
  await unplanned.getByRole('button', { name: /Door reader/ }).click();
  const form = page.getByRole('dialog');
  const technician = form.getByRole('combobox', { name: 'Technician' });
  for (const [typed, name] of [
    ['lovel', 'Ada Lovelace'],
    ['blai', 'Blaise Pascal'],
    ['Blaise Pascal', 'Blaise Pascal'],
  ] as const) {
    await technician.click();
    await technician.pressSequentially(typed);
    await technician.press('Enter');
    await expect(technician).toHaveValue(name);
  }
  // Both names contain this text, so nothing is planned.
  await technician.fill('la');
  await technician.press('Tab');
  await form.getByRole('button', { name: 'Plan visit' }).click();
  await expect(technician).toBeFocused();
  await expect(technician).toHaveAttribute('aria-invalid', 'true');
  await technician.fill('páscal');
  await technician.press('Tab');
  await expect(technician).toHaveValue('Blaise Pascal');
  await form.getByRole('textbox', { name: 'Date' }).fill('2020-01-06');
  await expect(form.getByRole('alert')).toContainText('already passed');
  await form.getByRole('textbox', { name: 'Date' }).fill(today);
  await form.getByLabel('Start').fill('10:45');
  await expect(form.getByRole('alert').filter({ hasText: 'Projector flickers' })).toBeVisible();
  await form.getByRole('button', { name: 'Plan visit' }).click();
  await expect(form).toBeHidden();
  await expect(visit('Blaise Pascal', /Overlaps another visit/)).toHaveCount(2);
  await visit('Blaise Pascal', /Door reader/).press('Shift+ArrowRight');
  await expect(visit('Blaise Pascal', /Overlaps another visit/)).toHaveCount(0);
  await page.keyboard.press('Shift+ArrowUp');
  await expect(visit('Ada Lovelace', /Door reader is dead, 11:00/)).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(visit('Blaise Pascal', /Door reader is dead, 11:00/)).toBeVisible();

  for (const desktop of [a, b]) await desktop.page.goto(new URL(`/tickets/${id}`, desktop.page.url()).href);
  await Promise.all([logTime(a.page, '1,5 h'), logTime(b.page, '15')]);
  await a.frame.workOffline(false);
  const time = b.page.getByRole('region', { name: 'Time spent' });
  await expect(time).toContainText('1 h 45 min');
  await time.getByRole('button', { name: /^Correct the entry/ }).click();
  await time.getByRole('textbox', { name: 'Duration' }).fill('0:40');
  await time.getByRole('button', { name: 'Save entry' }).click();
  await expect(page.getByRole('region', { name: 'Time spent' })).toContainText('2 h 10 min');
  await page.getByRole('button', { name: /^Delete the entry/ }).click();
  await expect(time).not.toContainText('Ada Lovelace');

  await b.frame.goTo('Today’s jobs');
  await expect(b.page.getByRole('list', { name: 'Today’s jobs' }).getByRole('listitem')).toHaveText([
    /10:00.*Projector flickers/,
    /11:00.*Door reader is dead/,
  ]);

  for (const [kind, list, fields] of [
    ['problem', '/problems', {}],
    ['change', '/changes', { type: 'normal' }],
    ['major_incident', '/continuity/majors', { of_incident: id }],
    ['task', '/tasks', { task_for: id }],
  ] as const) {
    const created = await a.device.call<{ id: string }>('POST', `/records/${kind}`, {
      fields: { title: 'Lamp', ...fields },
    });
    await navigateInApp(page, `${list}/${created.id}`);
    const spent = page.getByRole('region', { name: 'Time spent' });
    await expect(spent).toHaveText('Log time');
    await logTime(page, '25');
    await expect(spent).toContainText('25 min');
  }
  await navigateInApp(page, `/tickets/${id}`);
  await expect(page.getByRole('region', { name: 'Time spent' })).toContainText('1 h 5 min');
});
