import { Buffer } from 'node:buffer';
import { Configuration } from '../pages/configuration';
import { expect, journey } from '../support/world';

const comment = '# Each site chooses its public holidays on its own page.';
const holidays = `BEGIN:VCALENDAR
VERSION:2.0
PRODID:-//Journey//EN
BEGIN:VEVENT
UID:assumption
DTSTART;VALUE=DATE:20260815
DTEND;VALUE=DATE:20260816
RRULE:FREQ=YEARLY
SUMMARY:Assomption
CATEGORIES:FR
END:VEVENT
BEGIN:VEVENT
UID:whit-monday
DTSTART;VALUE=DATE:20270517
DTEND;VALUE=DATE:20270518
SUMMARY:Lundi de Pentecôte
CATEGORIES:FR
END:VEVENT
BEGIN:VEVENT
UID:unity
DTSTART;VALUE=DATE:20261003
RRULE:FREQ=YEARLY
SUMMARY:Tag der Deutschen Einheit
CATEGORIES:DE
END:VEVENT
END:VCALENDAR
`;

journey('SLA policies are edited without YAML, with a preview of their effect before publishing', async ({ world }) => {
  const a = await world.site('A', { starter: true, sample: true });
  const configuration = new Configuration(a.page);
  await a.frame.goTo('Configuration');
  await configuration.open('Business hours and holidays', 'Business hours');
  const { form } = configuration;
  await expect(form.getByRole('region', { name: 'Upcoming business hours' }).getByRole('listitem')).toHaveCount(10);

  await form.getByRole('textbox', { name: 'Saturday' }).fill('9-12');
  await form.getByRole('textbox', { name: 'Saturday' }).press('Enter');
  await configuration.expectYaml(/saturday: \[09:00-12:00\]/);
  await form.getByRole('textbox', { name: 'Sunday' }).fill('in the morning');
  await form.getByRole('textbox', { name: 'Sunday' }).press('Enter');
  await expect(form.getByText('Enter hours such as 08:00-18:00.')).toBeVisible();
  await form.getByRole('textbox', { name: 'Sunday' }).fill('');

  const chosen = a.page.waitForEvent('filechooser');
  await form.getByRole('button', { name: 'Import holidays…' }).click();
  await (await chosen).setFiles({ name: 'holidays.ics', mimeType: 'text/calendar', buffer: Buffer.from(holidays) });
  await expect(a.page.getByRole('checkbox', { name: 'FR · 2 days' })).toBeChecked();
  await a.page.getByRole('checkbox', { name: 'Assomption' }).uncheck();
  await expect(a.page.getByRole('button', { name: 'Import 1 day' })).toBeEnabled();
  await a.page.getByRole('checkbox', { name: 'FR · 2 days' }).click();
  await a.page.getByRole('button', { name: 'Import 2 days' }).click();
  await configuration.expectYaml(
    /date: 2027-05-17\n +name: Lundi de Pentecôte/,
    /from: 08-15\n +to: 08-15\n +name: Assomption/,
    new RegExp(comment),
  );
  await configuration.save();

  await configuration.open('SLA policies', 'Standard');
  const resolution = form.getByRole('textbox', { name: 'Resolution, Critical' });
  await resolution.fill('90 min');
  await resolution.press('Enter');
  await configuration.expectYaml(/resolution: 90 minutes/);
  await expect(form.getByRole('region', { name: 'Effect on open tickets' }).getByRole('status')).toBeVisible();
  await configuration.save();
  await form.getByRole('button', { name: 'Approvals, escalations, teams and suppliers' }).click();
  await form.getByRole('region', { name: 'Team and supplier agreements (OLAs)' }).getByRole('combobox').click();
  await a.page.getByRole('option').first().click();
  await configuration.expectYaml(/agreements:[^]*within:/);
  await configuration.save();
  await configuration.review();
  await expect(a.page.getByRole('region', { name: 'Effect on open tickets' }).getByRole('status')).toBeVisible();
  await configuration.publish('Open on Saturdays');
  await expect(configuration.outcome.filter({ hasText: /^(Published|Submitted)/ })).toBeVisible();
});
