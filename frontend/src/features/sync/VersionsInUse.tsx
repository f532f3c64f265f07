import { useQuery } from '@tanstack/react-query';
import type { Device } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { Section } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
import classes from './sync.module.css';

/** Groups the devices that still belong to the cluster by version number, the highest first. An unknown version is empty. */
function groupByVersion(devices: readonly Device[]): [string, Device[]][] {
  const groups = new Map<string, Device[]>();
  for (const device of devices) {
    const version = device.version?.split('+')[0] ?? '';
    if ((device.revoked ?? '') === '' && device.leftBehind === undefined)
      groups.set(version, [...(groups.get(version) ?? []), device]);
  }
  return [...groups].toSorted(([a], [b]) => b.localeCompare(a, 'en', { numeric: true }));
}

/** Shows how far a rollout has come. */
export function VersionsInUse() {
  const t = useText();
  const query = useQuery(queries.devices());
  return (
    <Section title={t.updates.versionsInUse}>
      <Loaded query={query} lines={2}>
        {({ devices }) => (
          <Table
            className={classes.table}
            label={t.updates.versionsInUse}
            variant="multiline"
            columns={[{ label: t.settings.version }, { label: t.sync.devices }]}
            rows={groupByVersion(devices).map(([version, group]) => ({
              key: version,
              cells: [
                <>
                  <b>{version === '' ? t.help.versionUnknown : version}</b>
                  <div className="muted">{t.updates.deviceCount({ count: group.length })}</div>
                </>,
                group.map(({ name, person }) => (person === undefined ? name : `${name} (${person.title})`)).join(', '),
              ],
            }))}
          />
        )}
      </Loaded>
    </Section>
  );
}
