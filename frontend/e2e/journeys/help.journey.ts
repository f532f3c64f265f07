import { FirstRun } from '../pages/firstRun';
import { loadPath } from '../support/tour';
import { expect, journey } from '../support/world';

journey('a newcomer takes the tour, finds the manual, and saves diagnostics', async ({ world }) => {
  const { page, frame } = await world.fresh('First');
  const heading = page.getByRole('heading', { level: 1 });
  const firstRun = new FirstRun(page);
  await firstRun.exploreSample();
  await page.getByRole('button', { name: 'Take the tour' }).click();

  await journey.step('Enter leads through the tour', async () => {
    const tour = page.getByRole('region', { name: 'Tour' });
    for (const place of ['My work', 'Tickets', 'Problems', 'Changes', 'Assets', 'Continuity', 'Reports', 'Sync']) {
      await expect(frame.sidebar.locator('[aria-current="page"]').last()).toContainText(place);
      await tour
        .getByRole('button', { name: /^(Next|End the tour)$/ })
        .last()
        .press('Enter');
    }
    await expect(tour).toBeHidden();
  });

  await journey.step('The palette finds a manual page, which has a screenshot and links', async () => {
    await frame.openPalette();
    await frame.searchPalette('second laptop');
    await page.getByRole('option', { name: /Add a colleague/ }).click();
    await expect(heading).toHaveText('Add a colleague or a second laptop');
    await expect(page.getByRole('article').getByRole('img')).toHaveJSProperty('naturalWidth', 1280);
    await page.getByRole('link', { name: 'use the commands' }).click();
    await expect(heading).toHaveText('A laptop is lost or stolen');
  });

  await journey.step('The exact name of a screen ranks above records that contain the word', async () => {
    await frame.openPalette();
    await page.keyboard.type('Sync');
    await page.keyboard.press('Enter');
    await expect(heading).toHaveText('Sync');
  });

  await journey.step('The diagnostics are read before they are saved', async () => {
    await frame.goTo('Settings');
    await page.getByRole('button', { name: 'Show diagnostics' }).click();
    const text = page.getByRole('textbox', { name: 'Diagnostics' });
    await expect(text).toHaveValue(/person: 120/);
    await expect(text).not.toHaveValue(/Ada|Lyon/);
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as a file' }).click();
    expect((await saved).suggestedFilename()).toBe('holdfast-diagnostics.txt');
  });

  await journey.step('A link opens its record, or reports that it is not on this device', async () => {
    await loadPath(page, '/open/INC-LYO-00042');
    await expect(page.getByRole('main')).toContainText('INC-LYO-00042');
    await expect(page).toHaveURL(/\/tickets\//);
    await loadPath(page, '/open/INC-XYZ-00001');
    await expect(page.getByText('INC-XYZ-00001 is not on this device')).toBeVisible();
  });

  await journey.step('Discarding the sample leads back to the first run', async () => {
    await page.getByRole('button', { name: 'Discard sample' }).click();
    await page.getByText('Delete it with your edits?').waitFor();
    await page.getByRole('button', { name: 'Discard sample' }).click();
    await expect(heading).toHaveText('Welcome to Holdfast');
    world.takeComplaints(); // the requests that were under way
  });
});
