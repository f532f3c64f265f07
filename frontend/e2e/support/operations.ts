import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Device } from './device';
import type { Screenshot } from './gallery';
import { showPath } from './tour';

async function create(device: Device, kind: string, fields: object): Promise<string> {
  return (await device.call<{ id: string }>('POST', `/records/${kind}`, { fields })).id;
}

async function maintenancePaths(device: Device): Promise<Record<string, string>> {
  const asset = await create(device, 'asset', { name: 'UPS in the basement', class: 'other', meter_reading: 1200 });
  const plan = await create(device, 'maintenance_plan', {
    title: 'Battery test',
    assets: [asset],
    repeat_interval: 1,
    meter_interval: 5000,
  });
  const addItem = (item: object) => create(device, 'inspection_item', { ...item, maintenance_plan: plan });
  const voltage = await addItem({ title: 'Voltage', item_type: 'reading', lower_limit: '11.5', reading_unit: 'V' });
  const housing = await addItem({ title: 'Housing' });
  await addItem({ title: 'Display', item_type: 'photo', item_optional: true });
  await addItem({ title: 'Remarks', item_type: 'text', item_optional: true });
  await device.call('POST', `/records/${plan}/changes`, { changes: [{ op: 'transition', to: 'active' }] });
  const addInspection = (title: string) =>
    create(device, 'inspection', { title, maintenance_plan: plan, inspected_asset: asset });
  const failed = await addInspection('Check after the power cut');
  await device.call('POST', `/inspections/${failed}/results`, {
    id: randomUUID(),
    answers: {
      meter: { value: '1250' },
      [voltage]: { value: '10.9', note: 'The left battery is swollen.' },
      [housing]: { value: 'pass' },
    },
  });
  return {
    inspections: '/inspections',
    'inspection-form': `/inspections/${await addInspection('Check after the repair')}`,
    'inspection-results': `/inspections/${failed}`,
    'maintenance-plans': '/maintenance-plans',
    'maintenance-plan': `/maintenance-plans/${plan}`,
    'new-maintenance-plan': '/maintenance-plans/new',
    'inspection-item': `/inspection-items/${voltage}`,
    'maintained-asset': `/assets/${asset}`,
  };
}

/** Creates an SMS channel whose provider runs on loopback and accepts every message. It does not keep the process alive. */
async function createChannel(device: Device): Promise<string> {
  const provider = createServer((_, response) => response.end()).listen(0, '127.0.0.1');
  await once(provider.unref(), 'listening');
  const id = randomUUID();
  const url = `http://127.0.0.1:${String((provider.address() as AddressInfo).port)}/send?to={{to}}&text={{text}}`;
  await device.call('PUT', `/channels/${id}`, { settings: { name: 'SMS', type: 'http_sms', url }, secret: 'unused' });
  return id;
}

async function staffAlertPaths(device: Device): Promise<Record<string, string>> {
  const channel = await createChannel(device);
  const addPerson = (title: string, more: object) =>
    create(device, 'person', { title, department: 'Canteen', ...more });
  const person = await addPerson('Marie Curie', { mobile_phone: '+447700900100' });
  await addPerson('Louis Pasteur', { mobile_phone: '+447700900101' });
  await addPerson('Sophie Germain', {});
  const id = randomUUID();
  await device.call('POST', '/staff-alerts', {
    id,
    audience: 'department',
    group: 'Canteen',
    channels: [channel],
    title: 'The office is closed today',
    message: 'A water pipe has burst. Please work from home.',
  });
  const answer = { id: randomUUID(), person, choice: 'need_help', text: 'My laptop is still in the office.' };
  await device.call('POST', `/staff-alerts/${id}/answers`, answer);
  return {
    'staff-alerts': '/continuity/staff-alerts',
    'new-staff-alert': '/continuity/staff-alerts/new',
    'staff-alert': `/continuity/staff-alerts/${id}`,
  };
}

async function drillPaths(device: Device): Promise<Record<string, string>> {
  const { records } = await device.call<{ records: { id: string }[] }>('GET', '/records?kind=plan&limit=1');
  const plan = records[0]?.id;
  if (plan === undefined) throw new Error('the sample organisation has no plan');
  const drill = await device.call<{ id: string }>('POST', `/plans/${plan}/drill`, { minutes: 30 });
  return { 'outage-readiness': `/continuity/plans/${plan}/readiness`, drill: `/continuity/events/${drill.id}` };
}

/**
 * Adds what the sample organisation lacks: preventive maintenance, a staff alert and a drill. It returns their screens, which work in any
 * language. The drill puts a banner on every screen, so visit the others first.
 */
export async function operationScreens(device: Device): Promise<Screenshot[]> {
  const paths = {
    ...(await maintenancePaths(device)),
    ...(await staffAlertPaths(device)),
    ...(await drillPaths(device)),
  };
  return Object.entries(paths).map(([name, path]) => ({ name, show: showPath(path) }));
}
