import { Phone, phoneOrigin, siteWithPhones } from '../support/phone';
import { journey } from '../support/world';

const jobs = 100;
const rounds = 9;

/** Runs in the page, and logs the time at which the first job has been painted. */
function markFirstJob(): void {
  const observer = new MutationObserver(() => {
    if (document.querySelector('main a[href*="/jobs/"]') === null) return;
    observer.disconnect();
    // The benchmark listens to the console, because polling would slow the page down.
    // oxlint-disable-next-line no-console
    requestAnimationFrame(() => setTimeout(() => console.info('usable', performance.mark('usable').startTime)));
  });
  observer.observe(document, { childList: true, subtree: true });
}

// German is the slower case, because its messages are evaluated in addition to the English ones.
journey('Phone', async ({ world }) => {
  const { device, page: desktop, gateway } = await siteWithPhones(world, { tickets: 5000 });
  await desktop.goto('about:blank');
  const { person } = await device.call<{ person: { id: string } }>('GET', '/me');
  for (let job = 0; job < jobs; job++) {
    const fields = {
      title: `Printer ${String(job)} jams`,
      description: 'The paper is stuck. '.repeat(50),
      channel: 'phone',
      caller: person.id,
      assignee: person.id,
    };
    await device.call('POST', '/records/incident', { fields });
  }
  const phone = await Phone.start(world, gateway, { locale: 'de-DE' });
  await phone.pair(device);
  await phone.goOffline();
  const times: number[] = [];
  for (let round = 0; round < rounds; round++) {
    await phone.relaunch();
    const session = await phone.page.context().newCDPSession(phone.page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
    await phone.page.addInitScript(markFirstJob);
    // Polling the page would run Playwright's own script on the throttled processor.
    const logged = phone.page.waitForEvent('console', (message) => message.text().startsWith('usable'));
    await phone.page.goto(`${phoneOrigin}/phone/`);
    times.push(Math.round(Number((await logged).text().split(' ')[1])));
  }
  const ms = times.toSorted((a, b) => a - b)[Math.floor(rounds / 2)];
  process.stdout.write(`${JSON.stringify({ browser: 'phone', screen: 'start', ms, times })}\n`);
});
