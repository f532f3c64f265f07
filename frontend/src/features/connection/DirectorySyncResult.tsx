import { Button } from '@mantine/core';
import type { DeviceRun, NameSample } from '@/bridge/api.gen';
import type { SectionProps } from '@/records/feature';
import { fieldNamed } from '@/records/page/RecordPage';
import { useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { Section } from '@/ui/page';
import { useConnection } from './ConnectionStatus';

/**
 * Shows the new people, changed people, leavers, devices and conflicts that the last directory sync or dry run found. While the connection
 * only does dry runs, a button switches it to applying its results.
 */
export function DirectorySyncResult({ record, edits }: SectionProps) {
  const t = useText();
  const messages = t.connections;
  const cloud = t.cloudDirectories;
  const run = useConnection(record.id)?.run;
  const applies = fieldNamed(record, 'applies');
  if (run === undefined || applies === undefined) return null;
  const isLdap = record.kind === 'directory';
  const counts = [
    isLdap ? messages.read({ count: run.read }) : cloud.accounts({ count: run.read }),
    ...(run.excluded === undefined ? [] : [cloud.excluded({ count: run.excluded })]),
    ...(run.devices === undefined ? [] : [cloud.devices({ count: run.devices.read })]),
  ];
  return (
    <Section title={run.applied ? messages.applied : messages.dry} hint={counts.join(' · ')}>
      <ul className={shared.lines}>
        <SampleLine label={messages.run.new} sample={run.new} />
        <SampleLine label={messages.run.changed} sample={run.changed} />
        <SampleLine label={messages.run.leavers} sample={run.leavers} />
        <SampleLine label={messages.run.gaining} sample={run.groups?.gaining} />
        <SampleLine label={messages.run.losing} sample={run.groups?.losing} />
        <SampleLine label={cloud.newDevices} sample={run.devices?.new} />
        <SampleLine label={cloud.changedDevices} sample={run.devices?.changed} />
      </ul>
      {run.groups?.missing !== undefined && (
        <p role="alert">
          {(isLdap ? t.groupMappings.missing : cloud.missingGroups)({ groups: run.groups.missing.join('; ') })}
        </p>
      )}
      {run.conflicts !== undefined && (
        <div role="alert">
          <b>{messages.conflicts({ count: run.conflicts.count })}</b>
          <ul>
            {(run.conflicts.names ?? []).map((conflict) => (
              <li key={conflict}>{conflict}</li>
            ))}
          </ul>
          <p className="muted">{isLdap ? messages.conflictsHint : cloud.conflictsHint}</p>
        </div>
      )}
      {run.devices !== undefined && <RejectedDevices run={run.devices} />}
      {applies.value !== true && applies.readOnly !== true && (
        <Button
          onClick={() => void edits.save('edit', [{ op: 'set', field: 'applies', value: true, seen: applies.seen }])}
        >
          {messages.apply}
        </Button>
      )}
    </Section>
  );
}

/** Shows a count with the first names, or nothing without a sample. */
function SampleLine({ label, sample }: { label: string; sample: NameSample | undefined }) {
  if (sample === undefined) return null;
  const { count, names = [] } = sample;
  return (
    <li>
      <b className={shared.name}>
        {label}: {count}
      </b>
      <span className={shared.wide}>
        {names.join(', ')}
        {count > names.length && ' …'}
      </span>
    </li>
  );
}

/** Lists the first devices that cannot be imported, each with the reason. */
function RejectedDevices({ run: { rejected, reasons } }: { run: DeviceRun }) {
  const t = useText();
  if (rejected.count === 0) return null;
  return (
    <div role="alert">
      <b>{t.cloudDirectories.rejectedDevices({ count: rejected.count })}</b>
      <ul>
        {(rejected.names ?? []).map((name, at) => (
          <li key={`${name} ${String(at)}`}>
            {name}: {reasons?.[at]}
          </li>
        ))}
      </ul>
    </div>
  );
}
