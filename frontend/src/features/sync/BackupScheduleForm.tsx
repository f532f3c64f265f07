import { Fieldset, SimpleGrid, Textarea, TextInput } from '@mantine/core';
import { type ChangeEvent, useState } from 'react';
import type { BackupStatus, BackupTarget } from '@/bridge/api.gen';
import { put } from '@/bridge/http';
import { useText } from '@/state/language';
import { Form, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';

const bucketScheme = 's3://';
const intervals = [24, 12, 8, 6, 4, 3, 2, 1];
const retentionRules = ['last', 'daily', 'weekly', 'monthly'] as const;

/** Returns what the form's inputs start with. The saved secret is never sent to the frontend. */
function initialValues({ schedule: { target, at, everyHours, keep } }: BackupStatus) {
  const isBucket = target.location.startsWith(bucketScheme);
  return {
    storage: isBucket ? 'bucket' : 'folder',
    folder: isBucket ? '' : target.location,
    bucket: isBucket ? target.location.slice(bucketScheme.length) : '',
    endpoint: target.endpoint ?? '',
    region: target.region ?? '',
    accessKey: target.accessKey ?? '',
    secretKey: '',
    certificates: target.certificates ?? '',
    at,
    everyHours: String(everyHours),
    last: String(keep.last),
    daily: String(keep.daily),
    weekly: String(keep.weekly),
    monthly: String(keep.monthly),
  };
}

type Values = ReturnType<typeof initialValues>;

function targetOf({ storage, folder, bucket, endpoint, region, accessKey, certificates }: Values): BackupTarget {
  if (storage === 'folder') return { location: folder };
  return {
    location: bucketScheme + bucket.trim().replace(bucketScheme, ''),
    endpoint,
    region,
    accessKey,
    certificates,
  };
}

function saveSchedule(values: Values) {
  const keep = {
    last: Number(values.last),
    daily: Number(values.daily),
    weekly: Number(values.weekly),
    monthly: Number(values.monthly),
  };
  const schedule = { target: targetOf(values), at: values.at, everyHours: Number(values.everyHours), keep };
  return put('/backups/schedule', { body: { schedule, secretKey: values.secretKey } });
}

interface BackupScheduleFormProps {
  status: BackupStatus;
  onSaved: (status: BackupStatus) => void;
  onCancel: () => void;
}

/** Edits the target, the times and the retention of this device's scheduled backups. */
export function BackupScheduleForm({ status, onSaved, onCancel }: BackupScheduleFormProps) {
  const t = useText();
  const [values, setValues] = useState(() => initialValues(status));
  const choice = (name: keyof Values) => ({
    label: t.backups.fields[name],
    value: values[name],
    onChange: (value: string) => {
      setValues((before) => ({ ...before, [name]: value }));
    },
  });
  const field = (name: keyof Values) => ({
    ...choice(name),
    spellCheck: false,
    onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => {
      choice(name).onChange(event.currentTarget.value);
    },
  });
  const form = useForm(() => saveSchedule(values).then(onSaved), { inlineError: true });
  const saved = status.schedule.target;
  const hasSecret = values.endpoint === saved.endpoint && values.accessKey === saved.accessKey;
  return (
    <Form form={form} submitLabel={t.backups.save} onCancel={onCancel}>
      <Select
        {...choice('storage')}
        data-autofocus
        data={[
          { value: 'folder', label: t.backups.inFolder },
          { value: 'bucket', label: t.backups.inBucket },
        ]}
      />
      {values.storage === 'folder' ? (
        <TextInput {...field('folder')} description={t.backups.folderHint} required />
      ) : (
        <SimpleGrid cols={2} spacing="sm">
          <TextInput {...field('endpoint')} placeholder={t.backups.endpointExample} required />
          <TextInput {...field('bucket')} placeholder={t.backups.bucketExample} required />
          <TextInput {...field('accessKey')} autoComplete="off" required />
          <TextInput
            {...field('secretKey')}
            type="password"
            autoComplete="new-password"
            placeholder={hasSecret ? t.backups.secretSaved : ''}
            required={!hasSecret}
          />
          <TextInput {...field('region')} placeholder={t.backups.regionDefault} />
          <Textarea {...field('certificates')} rows={1} resize="vertical" />
        </SimpleGrid>
      )}
      <SimpleGrid cols={2} spacing="sm">
        <Select
          {...choice('everyHours')}
          data={intervals.map((hours) => ({ value: String(hours), label: t.backups.interval({ hours }) }))}
        />
        <TextInput {...field('at')} required withAsterisk={false} />
      </SimpleGrid>
      <div className="muted">{t.backups.timeHint({ zone: status.zone })}</div>
      <Fieldset legend={t.backups.keep} variant="unstyled">
        <SimpleGrid cols={4} spacing="sm">
          {retentionRules.map((rule) => (
            <TextInput key={rule} {...field(rule)} type="number" min={0} max={999} required withAsterisk={false} />
          ))}
        </SimpleGrid>
      </Fieldset>
      <div className="muted">{t.backups.keepHint}</div>
    </Form>
  );
}
