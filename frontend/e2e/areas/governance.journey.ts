import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { accessibilityViolations } from '../support/accessibility';
import { runCommand } from '../support/process';
import { type Desktop, expect, journey } from '../support/world';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const follow = (page: Page, name: string) => page.getByRole('main').getByRole('link', { name }).first().click();
const day = (ahead: number) => `${new Date(Date.now() + ahead * 86_400_000).toISOString().slice(0, 10)}T00:00:00Z`;
const made = async ({ device }: Desktop, kind: string, fields: object) =>
  (await device.call<{ id: string }>('POST', `/records/${kind}`, { fields })).id;
const changed = ({ device }: Desktop, id: string, ...changes: object[]) =>
  device.call('POST', `/records/${id}/changes`, { changes });
const personOf = async ({ device }: Desktop) => (await device.call<{ person: { id: string } }>('GET', '/me')).person.id;

/** Creates a control and edits its references. A refused reference stays in the input. */
async function enterReferences({ page }: Desktop) {
  await follow(page, 'Coverage');
  await page.getByRole('button', { name: 'New control' }).first().click();
  await page.getByRole('dialog').locator('input[data-field=serves]').pressSequentially('DSS 02,a.5.1,A.9.9');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByText('No framework has the requirement “A.9.9”')).toBeVisible();
  await expect(page.getByRole('dialog')).toContainText('A.9.9');
  await page.keyboard.press('Backspace');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByText('DSS02: Managed Service Requests and Incidents')).toBeVisible();
  const references = page.locator('div[data-field=serves]');
  await references.getByRole('button').click();
  await references.locator('input[data-field]').fill('DSS 07');
  await page.keyboard.press('Control+Enter');
  await expect(references.getByText('No framework has the requirement “DSS 07”')).toBeVisible();
  await expect(references).toContainText('DSS 07');
}

/** Fills in an entry of the Statement of Applicability by keyboard while another edit of it arrives, and exports both texts. */
async function fillInStatement({ page, frame, device }: Desktop) {
  await frame.goTo('Governance');
  await follow(page, 'SoA');
  await page.getByLabel('Filter by number').fill('policies');
  await page.getByLabel('Applicability: A.5.1', { exact: true }).focus();
  for (const key of ['ArrowDown', 'Tab', 'ArrowDown', 'ArrowDown', 'Tab']) await page.keyboard.press(key);
  await page.keyboard.type('Required by contract');
  const theirs = { op: 'text', field: 'soa_justification', value: 'Required by law' };
  await device.call('POST', '/soa/changes', { requirement: 'A.5.1', changes: [theirs] });
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: 'Justification' })).toContainText('law');
  expect(await device.call('GET', '/conflicts')).toMatchObject({ total: 1 });
  await press(page, 'Export');
  expect(await accessibilityViolations(page, false)).toEqual([]);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: 'CSV' }).click(),
  ]);
  expect(await readFile(await download.path(), 'utf8')).toMatch(
    /Applicable,"Required by contract\n.*Required by law",Partly implemented,,CTL/,
  );

  // A text that is being typed is shown again after a reload.
  const justification = page.getByLabel('Justification: A.5.2', { exact: true });
  await page.getByLabel('Filter by number').fill('');
  await page.getByLabel('Applicability: A.5.2', { exact: true }).selectOption('applicable');
  await page.getByLabel('Implementation status: A.5.2', { exact: true }).selectOption('planned');
  await justification.pressSequentially('By charter');
  await page.reload();
  await expect(justification).toHaveValue('By charter');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  const complete = page.getByRole('listitem').filter({ has: justification }).getByRole('img', { name: 'Complete' });
  await expect(complete).toBeVisible();
  await page.getByLabel('Applicability: A.5.2', { exact: true }).selectOption('not_applicable');
  await expect(complete).toBeHidden();
  await press(page, 'Keep justification');
  await expect(complete).toBeVisible();
}

journey(
  'a risk, a control and the SoA are prepared for an audit, whose pack verifies without a data folder',
  async ({ world, program }) => {
    const a = await world.site('A');
    const { page, frame } = a;
    const service = await made(a, 'service', { title: 'Billing', owner: await personOf(a) });
    for (const ago of [-30, -20, -10])
      await made(a, 'outage', {
        title: 'Down',
        services: [service],
        extent: 'down',
        start: day(ago),
        end: day(ago + 1),
      });
    await frame.goTo('Governance');
    await page.getByRole('button', { name: 'Repeated outages: Billing' }).click();
    await press(page, 'New treatment option');
    await page.getByRole('dialog').getByRole('textbox', { name: 'Title' }).fill('A second line');
    await page.getByRole('textbox', { name: 'Annual cost' }).fill('5000');
    await page.keyboard.press('Control+Enter');
    await expect(page.getByRole('row', { name: 'A second line' })).toContainText('5,000.00');
    await changed(
      a,
      page.url().slice(-36),
      { op: 'set', field: 'review_on', value: day(90) },
      { op: 'set', field: 'risk_impact', value: '2' },
    );
    await expect(page.getByRole('row', { name: 'Do nothing' })).toContainText('10 high');
    expect(await accessibilityViolations(page, false)).toEqual([]);
    await page.getByRole('button', { name: 'Identified' }).click();
    await page.getByRole('menuitem', { name: 'Accept risk' }).click();
    await page.getByRole('textbox', { name: 'Reason for the decision' }).fill('The line costs more');
    await page.keyboard.press('Control+Enter');
    await expect(page.getByRole('button', { name: 'Accepted' })).toBeVisible();
    await frame.goTo('Governance');
    await press(page, 'Likelihood 5 × Impact 2 (high): 1');
    await expect(page.getByRole('listitem').filter({ hasText: 'Repeated outages' })).toContainText('Accepted');
    expect(await accessibilityViolations(page, false)).toEqual([]);

    await enterReferences(a);
    expect(world.takeComplaints()).toEqual([expect.stringContaining('422'), expect.stringContaining('422')]);
    await fillInStatement(a);

    await made(a, 'audit', {
      title: 'Yearly check',
      audited_from: day(-9),
      audited_until: day(1),
      sample_lists: ['risk'],
      sample_seed: '7',
    });
    await follow(page, 'Audits');
    await page.getByText('Yearly check').click();
    const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save audit pack')]);
    const pack = join(world.folder, 'pack.html');
    await download.saveAs(pack);
    await page.goto(pathToFileURL(pack).href);
    await a.device.kill();
    await expect(page.getByRole('row', { name: 'Reason for the decision' })).toContainText('The line costs more');
    const verify = () => runCommand(program, 'audit', 'verify', pack, '--data', join(world.folder, 'nothing'));
    expect(await verify()).toContain('The audit pack has not been modified since');
    const bytes = await readFile(pack);
    const at = bytes.indexOf('costs more');
    await writeFile(pack, bytes.fill('h', at, at + 1));
    await expect(verify()).rejects.toThrow(`Byte ${String(at + 1)},`);
  },
);

journey(
  'an offline reviewer answers with one key each, which counts even after the review has ended',
  async ({ world }) => {
    const { a, b } = await world.office();
    const right = await made(a, 'access_right', { title: 'Payroll', owner: await personOf(b) });
    for (const title of ['Eva', 'Finn', 'Gus']) {
      const id = await made(a, 'access', { of_right: right, access_holder: await made(a, 'person', { title }) });
      await expect(() => b.device.call('POST', `/records/${id}/vote`, { approve: true })).toPass();
      await expect(() =>
        changed(a, id, { op: 'transition', to: 'granted', with: { grant_proof: 'In the group' } }),
      ).toPass();
    }
    const review = await made(a, 'access_review', { title: 'Autumn review', due_on: day(7), owner: await personOf(a) });
    await changed(a, review, { op: 'transition', to: 'under_way' });
    await b.frame.goTo('My work');
    await follow(b.page, 'Autumn review');
    await expect(b.page.getByText('0 of 3 answered')).toBeVisible();
    await b.page.locator('main li[aria-current="true"]').waitFor(); // the line that the keys answer
    await b.device.call('POST', '/sync/pause');
    await b.page.keyboard.type('13');
    await expect(b.page.getByText('2 of 3 answered')).toBeVisible();
    // The screen counts an answer before it is saved.
    await expect
      .poll(() => b.device.call('GET', `/access-reviews/${review}`))
      .toMatchObject({ lines: [{ answer: 'keep' }, { answer: 'take_away' }, {}] });
    expect(await accessibilityViolations(b.page, false)).toEqual([]);

    await a.frame.goTo('Governance');
    await follow(a.page, 'Access reviews');
    await a.page.getByText('Autumn review').click();
    await changed(a, review, { op: 'transition', to: 'closed' });
    const lines = a.page.getByRole('region', { name: 'Access to review' }).getByRole('listitem');
    await expect(lines).toContainText(['Not answered', 'Not answered', 'Not answered']);
    const granted = () => a.device.call('GET', '/records?kind=access&view=all&filter=status:granted');
    await expect.poll(granted).toMatchObject({ records: [] });
    await b.device.call('POST', '/sync/resume');
    await expect(lines).toContainText(['Keep', 'Revoke', 'Not answered']);
    await expect.poll(granted).toMatchObject({ records: [{ title: 'Payroll · Eva' }] });
  },
);

journey(
  'personal data is found and erased, and a retention rule erases all that its dry run counted',
  async ({ world, program }) => {
    const a = await world.site('A');
    const { page, frame } = a;
    const table = join(world.folder, 'old.csv');
    const old = Array.from({ length: 103 }, (_, n) => `${String(n + 1)},Jams,Closed,2020-01-01,2020-01-02`);
    await writeFile(table, ['Number,Title,Status,Opened,Closed', ...old].join('\n'));
    await runCommand(program, 'import', '--data', a.device.folder, table);
    await a.device.waitForRecord(await made(a, 'problem', { title: 'Ask Joerdis Mueller' }));
    const rule = await made(a, 'retention_rule', {
      title: 'After a year',
      retained_list: 'Incidents',
      retained_months: 12,
    });
    const erasePermanently = async () => {
      await press(page, 'Erase permanently');
      await page.getByRole('group', { name: 'cannot be undone' }).getByRole('button').first().click();
    };

    await frame.goTo('Governance');
    await follow(page, 'Privacy');
    await page.getByLabel('Other search terms').fill('Jördis Müller');
    await page.keyboard.press('Enter');
    await page.getByLabel('Select everything by or about this person').check();
    await erasePermanently();
    await expect(page.getByText('files erased permanently: 1.')).toBeVisible();
    await expect(page.getByText('Matches: 0.')).toBeVisible();

    await follow(page, 'Retention rules');
    await page.getByText('After a year').click();
    await press(page, 'Dry run');
    await expect(page.getByText('still contain text: 103.')).toBeVisible();
    await changed(a, rule, { op: 'set', field: 'retained_months', value: 13 });
    await expect(page.getByText('still contain text')).toBeHidden();
    await press(page, 'Dry run');
    await expect(page.getByText('still contain text: 103.')).toBeVisible();
    await erasePermanently();
    await expect(page.getByText('still contain text: 0.')).toBeVisible({ timeout: 60_000 });
    await expect(page.getByText('files erased permanently: 103.')).toBeVisible();
  },
);

journey('reporting a data breach late requires a reason in the transition form', async ({ world }) => {
  const a = await world.site('A');
  const { page, frame } = a;
  const breach = await made(a, 'data_breach', { title: 'Lost stick', aware_at: day(-9) });
  await changed(a, breach, { op: 'set', field: 'authority_told_at', value: day(-2) });
  await frame.goTo('Governance');
  await follow(page, 'Privacy');
  await follow(page, 'Data breaches');
  await page.getByText('Lost stick').click();
  await page.getByRole('button', { name: 'Under assessment' }).click();
  await page.getByRole('menuitem', { name: 'Mark as reported' }).click();
  await page.getByRole('textbox', { name: 'Reason for the delay' }).fill('Nobody was in');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByText('Reported after the 72-hour deadline')).toBeVisible();
});
