import { Button, Checkbox, Group, Progress, Radio } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconCircleCheck } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { BundleJob, WriteBundleRequest, BundleWriteResult } from '@/bridge/api.gen';
import type { BundleCommits } from '@/bridge/types';
import { queries } from '@/bridge/queries';
import { saveDownloads } from '@/bridge/window';
import { waitForBundle } from '@/state/bundles';
import { formatFileSize } from '@/lib/fileSize';
import { dayOf } from '@/lib/days';
import { useLanguage, useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { Dialog } from '@/ui/Dialog';
import { ToneBadge } from '@/ui/badges';
import { Form, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';
import { describeBundleContents } from './bundleText';
import classes from './sync.module.css';

const commitChoices: readonly BundleCommits[] = ['lacking', 'all', 'none'];
const sizes = ['0', '32000000', '700000000', '4000000000'] as const;

/** A dialog that asks what to include in an offline bundle, writes it and saves it where the user chooses. */
export function ExportBundle({
  opened,
  ownDeviceId,
  close,
}: {
  opened: boolean;
  ownDeviceId: string;
  close: () => void;
}) {
  const t = useText();
  return (
    <Dialog opened={opened} onClose={close} title={t.bundles.writeTitle}>
      <ExportSteps ownDeviceId={ownDeviceId} close={close} />
    </Dialog>
  );
}

/** Shows the export form, then the progress of writing the bundle, then the step that saves it. Unmounting cancels the job. */
function ExportSteps({ ownDeviceId, close }: { ownDeviceId: string; close: () => void }) {
  const t = useText();
  const language = useLanguage();
  const [job, setJob] = useState<BundleJob | null>(null);
  const abortRef = useRef(new AbortController());
  useEffect(() => {
    const controller = abortRef.current;
    return () => {
      controller.abort();
    };
  }, []);
  const start = async (request: WriteBundleRequest) => {
    const started = await api.writeBundle(request);
    setJob(started);
    const onProgress = (done: number) => {
      setJob({ ...started, done });
    };
    await waitForBundle(started, onProgress, abortRef.current.signal).then(setJob, (error: unknown) => {
      setJob(null);
      toastError(error);
    });
  };
  if (job === null) return <ExportForm ownDeviceId={ownDeviceId} start={start} close={close} />;
  if (job.written !== undefined && job.written !== null)
    return <SaveBundle id={job.id} result={job.written} close={close} />;
  return (
    <div role="status">
      <Progress value={100} animated aria-label={t.bundles.writing} size="sm" />
      <p className="muted">
        {t.bundles.writing} {formatFileSize(job.done, language)}
      </p>
      <Button variant="default" onClick={close}>
        {t.bundles.cancel}
      </Button>
    </div>
  );
}

/**
 * Asks for a bundle's recipient, which committed edits to include, whether to include attachments, and the size of its parts. Submitting
 * passes these to `start`.
 */
function ExportForm({
  ownDeviceId,
  start,
  close,
}: {
  ownDeviceId: string;
  start: (request: WriteBundleRequest) => Promise<void>;
  close: () => void;
}) {
  const t = useText();
  const devices = useQuery(queries.devices());
  const [recipient, setRecipient] = useState('');
  const [commits, setCommits] = useState<BundleCommits>('lacking');
  const [files, setFiles] = useInputState(true);
  const [size, setSize] = useState<(typeof sizes)[number]>('0');
  const form = useForm(() =>
    start({
      commits,
      ...(recipient === '' ? {} : { for: recipient }),
      ...(files ? {} : { noFiles: true }),
      ...(size === '0' ? {} : { partBytes: Number(size) }),
    }),
  );
  const others = (devices.data?.devices ?? []).filter(
    (device) => device.id !== ownDeviceId && (device.revoked ?? '') === '',
  );
  return (
    <Form form={form} submitLabel={t.bundles.start} onCancel={close}>
      <Select
        label={t.bundles.targetDevice}
        data={[
          { value: '', label: t.bundles.anyone },
          ...others.map((device) => ({
            value: device.id,
            label:
              device.person === undefined || device.person === null
                ? device.name
                : `${device.name} · ${device.person.title}`,
          })),
        ]}
        value={recipient}
        onChange={setRecipient}
        data-autofocus
      />
      <Radio.Group
        label={t.bundles.committed}
        description={t.bundles.commitsHint}
        value={commits}
        onChange={(next) => {
          setCommits(commitChoices.find((option) => option === next) ?? 'lacking');
        }}
      >
        {commitChoices.map((option) => (
          <Radio key={option} value={option} mt="xs" label={t.bundles.commits[option]} />
        ))}
      </Radio.Group>
      <Checkbox label={t.bundles.files} checked={files} onChange={setFiles} />
      <Select
        label={t.bundles.partSize}
        description={t.bundles.sizeHint}
        data={sizes.map((option) => ({ value: option, label: t.bundles.sizes[option] }))}
        value={size}
        onChange={setSize}
      />
    </Form>
  );
}

/** Summarises a written bundle's size and contents, with a button that saves its parts and closes the dialog. */
function SaveBundle({ id, result, close }: { id: string; result: BundleWriteResult; close: () => void }) {
  const t = useText();
  const language = useLanguage();
  const parts = result.parts ?? [];
  const bytes = parts.reduce((all, part) => all + part, 0);
  const save = useAction(async () => {
    const name = `holdfast-${dayOf(new Date())}.bundle`;
    const savedPath = await saveDownloads(
      { title: t.bundles.writeTitle, name, kind: t.bundles.kind, extensions: [] },
      parts.map((_, i) => api.bundlePartUrl(id, i + 1)),
    );
    if (savedPath === null) return;
    toast({ tone: 'good', message: t.bundles.saved({ path: savedPath }) });
    close();
  });
  return (
    <div>
      <div role="status">
        <ToneBadge
          tone="good"
          icon={IconCircleCheck}
          label={t.bundles.written({ size: formatFileSize(bytes, language) })}
        />
      </div>
      <ul className={classes.counts}>
        {describeBundleContents(t, result.spaces ?? [], result.files).map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      {result.filesAbsent > 0 && <p className={classes.warn}>{t.bundles.absent({ count: result.filesAbsent })}</p>}
      {(result.spaces ?? []).some((space) => space.incomplete) && (
        <p className={classes.warn}>{t.bundles.incomplete}</p>
      )}
      <p className="muted">{t.bundles.readers({ count: result.readers })}</p>
      <Group mt="lg">
        <Button onClick={save.run} loading={save.isPending} data-autofocus>
          {t.bundles.save({ count: parts.length })}
        </Button>
        <Button variant="default" onClick={close}>
          {t.bundles.close}
        </Button>
      </Group>
    </div>
  );
}
