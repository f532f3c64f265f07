import { Button, FileButton, Group, Progress } from '@mantine/core';
import { IconAlertTriangle, IconCircleCheck, IconFile } from '@tabler/icons-react';
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { BundleInfo, BundleReadResult } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { errorMessage } from '@/lib/i18n';
import { waitForBundle, uploadBundleFiles } from '@/state/bundles';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { RelativeTime } from '@/ui/RelativeTime';
import { Dialog } from '@/ui/Dialog';
import { ToneBadge } from '@/ui/badges';
import { bundleAuthor, summariseImport } from './bundleText';
import classes from './sync.module.css';

/** A dialog that imports the files of an offline bundle and reports what was new. */
export function ImportBundle({ opened, close }: { opened: boolean; close: () => void }) {
  const t = useText();
  return (
    <Dialog opened={opened} onClose={close} title={t.bundles.readTitle} size="lg">
      <ImportSteps close={close} />
    </Dialog>
  );
}

interface UploadProgress {
  sent: number;
  total: number;
}

/** Picks bundle files, uploads and imports them, then shows the result and asks for missing parts. Unmounting cancels the import. */
function ImportSteps({ close }: { close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const [busy, setBusy] = useState<UploadProgress | null>(null);
  const [read, setRead] = useState<BundleReadResult | null>(null);
  const abortRef = useRef(new AbortController());
  useEffect(() => {
    const controller = abortRef.current;
    return () => {
      controller.abort();
    };
  }, []);
  const { stopped } = t.bundles;
  const importFiles = async (files: File[]) => {
    const { signal } = abortRef.current;
    const total = files.reduce((all, file) => all + file.size, 0);
    setBusy({ sent: 0, total });
    try {
      const ids = await uploadBundleFiles(
        files,
        (sent) => {
          setBusy({ sent, total });
        },
        signal,
      );
      if (ids === null) return;
      const job = await waitForBundle(await api.readBundle(ids), () => undefined, signal);
      if (job.state === 'cancelled') toast({ tone: 'idle', message: stopped });
      setRead(job.read ?? null);
    } finally {
      setBusy(null);
      void client.invalidateQueries({ queryKey: keys.incompleteBundles });
    }
  };
  if (busy !== null) return <ImportProgress busy={busy} close={close} />;
  const hasMissingParts = (read?.bundles ?? []).some((info) => (info.missing ?? []).length > 0);
  const needsFiles = read === null || hasMissingParts;
  return (
    <div>
      {read === null ? <p className="muted">{t.bundles.hint}</p> : <BundleImportResult result={read} />}
      <Group mt="lg">
        <FileButton
          multiple
          onChange={(files) => {
            if (files.length > 0) importFiles(files).catch(toastError);
          }}
          inputProps={{ 'aria-label': t.importExport.file }}
        >
          {(props) => (
            <Button
              {...props}
              variant={needsFiles ? 'filled' : 'default'}
              leftSection={<IconFile size={16} stroke={1.5} aria-hidden />}
            >
              {read === null ? t.importExport.chooseFile : hasMissingParts ? t.bundles.readMissing : t.bundles.another}
            </Button>
          )}
        </FileButton>
        <Button variant={needsFiles ? 'default' : 'filled'} onClick={close}>
          {t.bundles.close}
        </Button>
      </Group>
    </div>
  );
}

/** Shows the upload's progress, then an indeterminate bar while the bundle is read. Its Cancel button calls `close`. */
function ImportProgress({ busy, close }: { busy: UploadProgress; close: () => void }) {
  const t = useText();
  const sent = busy.total === 0 || busy.sent >= busy.total;
  const label = sent ? t.bundles.importing : t.bundles.sending;
  return (
    <div role="status">
      <Progress value={sent ? 100 : (100 * busy.sent) / busy.total} animated={sent} aria-label={label} size="sm" />
      <p className="muted">{label}</p>
      <Button variant="default" onClick={close}>
        {t.bundles.cancel}
      </Button>
    </div>
  );
}

/** Shows the result of an import: the refused files with their reasons, then each bundle. */
export function BundleImportResult({ result }: { result: BundleReadResult }) {
  const t = useText();
  return (
    <div role="status">
      {(result.files ?? [])
        .filter((file) => file.state === 'refused')
        .map((file) => (
          <div key={file.name} className={classes.refused}>
            <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.bundles.refused({ name: file.name })} />
            <p>
              {errorMessage(t, file.trouble?.code ?? '', file.trouble?.sentence ?? '')}{' '}
              <span className="faint mono">{t.errors.code({ code: file.trouble?.code ?? '' })}</span>
            </p>
          </div>
        ))}
      {(result.bundles ?? []).map((info) => (
        <BundleSummary key={info.bundle} info={info} />
      ))}
    </div>
  );
}

/** Shows one imported bundle: its author, what was new, why anything was skipped, and which parts are missing. */
function BundleSummary({ info }: { info: BundleInfo }) {
  const t = useText();
  const outcome = summariseImport(t, info);
  const missing = info.missing ?? [];
  return (
    <section aria-label={t.bundles.from({ device: bundleAuthor(info) })}>
      <h3 className={classes.subhead}>
        {t.bundles.from({ device: bundleAuthor(info) })}{' '}
        <span className="muted">
          {t.bundles.created} <RelativeTime at={info.made} />
        </span>
      </h3>
      {outcome.nothingNew && <ToneBadge tone="good" icon={IconCircleCheck} label={t.bundles.nothingNew} />}
      {outcome.texts.length > 0 && (
        <ul className={classes.counts}>
          {outcome.texts.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
      {outcome.skipReasons.map((why) => (
        <p key={why} className={classes.warn}>
          {why}
        </p>
      ))}
      {info.trouble !== undefined && info.trouble !== null && (
        <p className={classes.warn}>
          {errorMessage(t, info.trouble.code, info.trouble.sentence)}{' '}
          <span className="faint mono">{t.errors.code({ code: info.trouble.code })}</span>
        </p>
      )}
      {missing.length > 0 && (
        <p className={classes.warn}>
          {t.bundles.missing({ count: missing.length, parts: t.list(missing.map(String)), total: info.parts })}
        </p>
      )}
      {info.closed > 0 && <p className="muted">{t.bundles.otherSites}</p>}
    </section>
  );
}
