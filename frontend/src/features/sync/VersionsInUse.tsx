import { useQuery } from '@tanstack/react-query';
import type { Device } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { Section } from '@/ui/page';
import { Loaded } from '@/ui/states';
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
          <table className={classes.table} aria-label={t.updates.versionsInUse}>
            <thead>
              <tr>
                <th>{t.settings.version}</th>
                <th>{t.sync.devices}</th>
              </tr>
            </thead>
            <tbody>
              {groupByVersion(devices).map(([version, group]) => (
                <tr key={version}>
                  <td>
                    <b>{version === '' ? t.help.versionUnknown : version}</b>
                    <div className="muted">{t.updates.deviceCount({ count: group.length })}</div>
                  </td>
                  <td>
                    {group
                      .map(({ name, person }) => (person === undefined ? name : `${name} (${person.title})`))
                      .join(', ')}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </Loaded>
    </Section>
  );
}
