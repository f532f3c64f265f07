import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Exchange } from '../pages/exchange';
import { expect, journey } from '../support/world';

journey('an import is undone, apart from what has changed since', async ({ world }) => {
  const { page, frame } = await world.site('A', { starter: true });
  const exchange = new Exchange(page);
  await frame.goTo('Import & export');
  const files = {
    'tickets.csv': 'INC0010001,Printer jams,Bo Chen\nINC0010002,VPN drops,Eva Roth\nINC0010003,No sound,Eva Roth',
    'update.csv': 'INC0010001,Printer jams daily,Bo Chen',
  };
  const past = page.getByRole('table', { name: 'Past imports' });
  for (const [name, rows] of Object.entries(files)) {
    writeFileSync(join(world.folder, name), `Number,Short description,Caller\n${rows}\n`);
    await exchange.check(join(world.folder, name));
    await exchange.run();
    await expect(past).toContainText(name);
    await page.getByRole('button', { name: 'Import another file' }).click();
  }

  const first = past.getByRole('row', { name: /tickets\.csv/ });
  await first.getByRole('button', { name: 'Undo import' }).click();
  const dialog = page.getByRole('dialog');
  await expect(exchange.figure(dialog, 'Incidents to archive')).toHaveText('2');
  await expect(dialog.getByRole('row', { name: /Printer jams daily/ })).toContainText('Edited since the import.');
  await dialog.getByRole('button', { name: 'Undo import' }).click();
  await expect(first).toContainText('Undone');
  await first.getByRole('button', { name: 'Show what was kept' }).click();
  await expect(dialog).toContainText('There is nothing left to undo.');
  await expect(dialog).toContainText('Bo Chen');
});
