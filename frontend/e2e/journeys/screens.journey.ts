import { FirstRun } from '../pages/firstRun';
import { waitForContent } from '../support/navigation';
import { waitForSave } from '../support/saving';
import { expect, journey } from '../support/world';

const places = [
  'My work',
  'Tickets',
  'Service catalogue',
  'Knowledge base',
  'People',
  'Sync',
  'Configuration',
  'Import & export',
  'Settings',
];

/** The last stop of a page is followed by the browser's own controls. */
const left = 'nothing has the focus';

journey('every screen opens with its heading, and the keyboard focus is always visible', async ({ world }) => {
  const { page, frame } = await world.site('A', { starter: true, sample: true });
  for (const place of places) {
    await frame.goTo(place);
    await expect(page.getByRole('heading', { level: 1, name: place })).toBeVisible();
    await waitForContent(page);
    await page.getByRole('heading', { level: 1 }).click();
    for (let stops = 0; stops < 6; stops++) {
      await page.keyboard.press('Tab');
      const shown = await page.evaluate(showsFocus);
      if (stops > 0 && shown === left) break;
      expect(shown, `${place}, after ${String(stops + 1)} times Tab`).toBe('visible');
    }
  }
});

/** Runs in the page: whether what has the focus looks different from when it has not. */
function showsFocus(): string {
  const active = document.activeElement;
  if (!(active instanceof HTMLElement) || active === document.body) return 'nothing has the focus';
  // A grid keeps the focus and marks the row that its keys act on.
  const row = active.getAttribute('aria-activedescendant');
  if (row !== null && document.getElementById(row) !== null) return 'visible';
  const look = () => {
    for (const animation of document.getAnimations()) animation.finish();
    const all = [
      ...[active, active.parentElement, active.parentElement?.parentElement].filter(
        (one) => one instanceof HTMLElement,
      ),
      ...(active.parentElement?.children ?? []),
    ];
    return JSON.stringify(
      all.map((one) => {
        const s = getComputedStyle(one);
        return [s.outline, s.boxShadow, s.borderColor, s.backgroundColor];
      }),
    );
  };
  const focused = look();
  active.blur();
  const plain = look();
  active.focus();
  return focused === plain ? `no mark: ${active.outerHTML.slice(0, 200)}` : 'visible';
}

journey('an article is written with its preview beside it, and read', async ({ world }) => {
  const { page, frame } = await world.site('A', { starter: true });
  await frame.goTo('Knowledge base');
  await page.getByRole('button', { name: 'New article' }).click();
  await page.getByRole('textbox', { name: 'Title' }).fill('When the badge reader blinks');
  const text = page.getByRole('textbox', { name: 'Text' });
  await page.getByRole('button', { name: 'Heading' }).click();
  for (const words of ['Symptom\nIt blinks ', 'red', '.\n\n<img src="http://example.invalid/x.png">']) {
    await page.keyboard.type(words);
    await page.keyboard.press('Control+b');
  }
  await expect(text.getByRole('heading', { name: 'Symptom' })).toBeVisible();
  await expect(text.getByText('red', { exact: true })).toHaveCSS('font-weight', /[67]\d\d/);
  await expect(text.getByRole('img')).toHaveCount(0);
  await page.getByRole('button', { name: 'Create article' }).click();
  await expect(page.getByRole('heading', { level: 1, name: 'When the badge reader blinks' })).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Symptom' })).toBeVisible();
});

journey('a service in the catalogue is opened and edited in place', async ({ world }) => {
  const { page, frame } = await world.site('A', { starter: true });
  await frame.goTo('Service catalogue');
  await page.getByRole('main').getByRole('link').first().click();
  const title = page.getByRole('heading', { level: 1 });
  await title.getByRole('button').click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Everything with a screen');
  await page.keyboard.press('Enter');
  await expect(title).toHaveText('Everything with a screen');
  await frame.goTo('Service catalogue');
  await expect(page.getByRole('link', { name: /Everything with a screen/ })).toBeVisible();
});

journey('the sync screen shows the devices and the peers of this device', async ({ world }) => {
  const { a } = await world.office();
  await a.frame.goTo('Sync');
  await expect(
    a.page.getByText('This device is a standalone site and does not sync with other devices yet.'),
  ).toHaveCount(0);
  await expect(a.page.getByRole('table').first().getByRole('row').filter({ hasText: 'Connected' })).not.toHaveCount(0);
  await a.frame.goTo('Devices');
  await expect(a.page.getByRole('tabpanel', { name: 'Devices' })).toContainText('Desktop B');
});

journey('an invitation is shown as text and as a QR code, and another desktop joins with it', async ({ world }) => {
  const { page, frame } = await world.site('A');
  await frame.goTo('Invitations');
  await page.getByRole('button', { name: 'Create invitation' }).click();
  await expect(page.getByRole('img', { name: 'Invitation QR code' })).toBeVisible();
  const text = await page.getByRole('textbox', { name: 'Invitation text' }).inputValue();
  const b = await world.fresh('B');
  await new FirstRun(b.page).join(text, 'Blaise Pascal', 'Laptop of Blaise');
  await expect(b.page.getByRole('heading', { level: 1, name: 'My work' })).toBeVisible();
});

journey('the dark theme and German are selected in the settings, and persist', async ({ world }) => {
  const { page, frame } = await world.site('A');
  await frame.goTo('Settings');
  await waitForSave(page, '/prefs', () =>
    page.getByRole('radiogroup', { name: 'Theme' }).getByText('Dark', { exact: true }).click(),
  );
  await expect(page.locator('html')).toHaveAttribute('data-mantine-color-scheme', 'dark');
  await waitForSave(page, '/prefs', () =>
    page.getByRole('radiogroup', { name: 'Language' }).getByText('Deutsch').click(),
  );
  await expect(page.getByRole('heading', { level: 1, name: 'Einstellungen' })).toBeVisible();
  await page.reload();
  await expect(page.getByRole('heading', { level: 1, name: 'Einstellungen' })).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  await expect(page.locator('html')).toHaveAttribute('data-mantine-color-scheme', 'dark');
});

journey('a step after a slow navigation finds the new screen', async ({ world }) => {
  const { page, frame } = await world.site('A');
  await frame.goTo('Tickets');
  await frame.sidebar.getByRole('link', { name: 'Problems' }).evaluate((link: HTMLElement) => {
    const delay = (click: Event) => {
      click.preventDefault();
      click.stopPropagation();
      setTimeout(() => {
        link.click();
      }, 1000);
    };
    link.addEventListener('click', delay, { once: true });
  });
  await frame.goTo('Problems');
  // Read once, because an assertion that retries would do the waiting itself.
  expect(await page.getByRole('heading', { level: 1 }).textContent()).toBe('Problems');
  await frame.goTo('Problems'); // the open screen stays, so there is nothing to wait for
});
