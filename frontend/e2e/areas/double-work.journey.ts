import { expect, journey } from '../support/world';

journey(
  'two major incidents for one service are flagged to both people, who merge them or keep both',
  async ({ world }) => {
    const { a, b } = await world.office();
    await a.device.waitForUserOf(b.device);
    const declareApart = async (title: string) => {
      const service = await a.device.call<{ id: string }>('POST', '/records/service', { fields: { title } });
      await b.device.waitForRecord(service.id);
      await a.device.call('POST', '/sync/pause');
      for (const { device } of [a, b]) {
        const { id } = await device.incident({ title: `${title} is down`, service: service.id });
        await device.call('POST', `/tickets/${id}/major`);
      }
      await a.device.call('POST', '/sync/resume');
    };
    const here = a.page.getByRole('group', { name: 'Duplicate work' });
    const there = b.page.getByRole('group', { name: 'Duplicate work' });

    await declareApart('Email');
    await a.page.goto(new URL('/sync?tab=decisions', a.page.url()).href);
    await b.page.getByRole('listitem').filter({ hasText: 'Duplicate work' }).getByRole('link').click();
    await there.getByRole('link', { name: 'INC-LYO-00001' }).click();
    await expect(there).toContainText('Two major incidents were declared');
    await expect(here).toContainText('INC-LYO-00002');
    await here.getByRole('button', { name: 'Merge tickets' }).click();
    await a.page
      .getByRole('dialog')
      .getByRole('button', { name: /^Merge/ })
      .click();
    await expect(there).toHaveCount(0);
    await expect(here).toHaveCount(0);

    await declareApart('Printing');
    await here.getByRole('button', { name: 'Keep both' }).click();
    await expect(here).toHaveCount(0);
  },
);
