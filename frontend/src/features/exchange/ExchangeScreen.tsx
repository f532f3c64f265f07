import { Button, FileButton } from '@mantine/core';
import { IconDownload, IconFile, IconFolder } from '@tabler/icons-react';
import { Link, useNavigate } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { api } from '@/bridge/api';
import type { ImportFormat } from '@/bridge/types';
import { saveText } from '@/bridge/window';
import { inBrowserSession } from '@/lib/browserSession';
import { formatFileProgress, formatFileSize } from '@/lib/fileSize';
import { firstParam } from '@/lib/search';
import { useStore } from '@/lib/store';
import { dayOf } from '@/lib/days';
import {
  beginImport,
  currentImport,
  forgetEndedImport,
  joinFiles,
  rememberImport,
  type ImportUpload,
  importUpload,
} from '@/state/imports';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { useDroppedFiles } from '@/records/attachments/useDroppedFiles';
import type { ScreenProps } from '@/records/feature';
import { useAction } from '@/state/useAction';
import { Page, Section } from '@/ui/page';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';
import { type DocumentKind, DocumentKindSelect } from './DocumentOptions';
import classes from './exchange.module.css';
import { ImportProgress } from './ImportProgress';
import { PastImports } from './PastImports';
import { ProgressLine } from './ProgressLine';

/** The page holds an export in one string, so attachments are included only up to this total. Larger exports need the command line. */
const maxAttachmentBytes = 100 * 1024 * 1024;

const formats: readonly ImportFormat[] = ['auto', 'servicenow-log', 'csv', 'jsonl', 'documents'];

const folderInput = { webkitdirectory: '' };

/** Imports records from a file and exports all records. */
export function ExchangeScreen({ search }: ScreenProps) {
  const mayConnect = useMay('config.publish');
  const t = useText();
  return (
    <Page title={t.importExport.title}>
      <div className={classes.screen}>
        <Section title={t.importExport.importTitle}>
          <ImportSection documents={firstParam(search['documents'])} />
        </Section>
        <PastImports />
        {mayConnect && (
          <Section title={t.apiImport.entry}>
            <div className={classes.form}>
              <p className="muted">{t.apiImport.kind.emptyHint}</p>
              <div className={classes.line}>
                <Button component={Link} to="/import/api" variant="default">
                  {t.apiImport.show}
                </Button>
              </div>
            </div>
          </Section>
        )}
        <Section title={t.importExport.exportTitle}>
          <ExportSection />
        </Section>
      </div>
    </Page>
  );
}

/** Shows the upload in progress, or else the current import, or else the form that starts one. */
function ImportSection({ documents }: { documents: string }) {
  const job = useStore(currentImport);
  const upload = useStore(importUpload);
  const navigate = useNavigate();
  const [kind] = useState(documents);
  const uploading = upload !== null;
  // The address asks for a new import only until one starts, so that going back to it shows the result.
  useEffect(() => {
    if (documents === '') return;
    if (uploading) void navigate({ to: '/import', search: {}, replace: true });
    else void forgetEndedImport();
  }, [documents, uploading, navigate]);
  if (upload !== null) return <UploadProgress upload={upload} />;
  return job === '' ? (
    <ImportFileForm documents={kind} />
  ) : (
    <ImportProgress
      key={job}
      id={job}
      startOver={() => {
        rememberImport('');
      }}
    />
  );
}

/** Shows the progress of an import file's upload, with a button that aborts it. */
export function UploadProgress({ upload }: { upload: ImportUpload }) {
  const t = useText();
  const language = useLanguage();
  const [done, total] = formatFileProgress(upload.sent, upload.total, language);
  const progressText = t.importExport.share({ done, total });
  return (
    <ProgressLine
      label={`${t.importExport.sending}: ${upload.name}`}
      done={upload.sent}
      total={upload.total}
      progressText={progressText}
      rate={upload.rate}
      rateText={(bytes) => t.importExport.rateSize({ size: formatFileSize(bytes, language) })}
      hint={t.importExport.leaveStops}
      cancel={() => {
        upload.stop.abort();
      }}
    />
  );
}

/**
 * Asks for files and their format, then starts the upload and dry run. Requires the ticket.import permission.
 * `documents` preselects an import of documents as that kind.
 */
function ImportFileForm({ documents }: { documents: string }) {
  const t = useText();
  const language = useLanguage();
  const canImport = useMay('ticket.import');
  const [format, setFormat] = useState<ImportFormat>(documents === '' ? 'auto' : 'documents');
  const [documentKind, setDocumentKind] = useState<DocumentKind>(documents === 'runbook' ? 'runbook' : 'article');
  const [chosen, setChosen] = useState<File[]>([]);
  const upload = joinFiles(chosen);
  const form = useForm(
    () =>
      upload !== null &&
      beginImport({
        as: format,
        ...upload,
        ...(format === 'documents' ? { kind: documentKind } : {}),
      }),
  );
  useDroppedFiles(
    t.attachments.screenshot,
    (dropped) => {
      setChosen(dropped.map(({ file }) => file));
    },
    () => {
      toast({ tone: 'bad', message: t.importExport.dropNoFolder });
    },
  );
  if (!canImport) return <p className={classes.hint}>{t.importExport.notAllowed}</p>;
  return (
    <Form form={form} className={classes.form} noValidate>
      <Select
        label={t.importExport.format}
        description={t.importExport.formatHints[format]}
        inputWrapperOrder={['label', 'input', 'description']}
        data={formats.map((option) => ({ value: option, label: t.importExport.formats[option] }))}
        value={format}
        onChange={setFormat}
        maw={520}
      />
      {format === 'documents' && <DocumentKindSelect kind={documentKind} choose={setDocumentKind} />}
      <div className={classes.field}>
        <span className={classes.label} aria-hidden>
          {t.importExport.file}
        </span>
        <div className={classes.line}>
          <FileButton multiple onChange={setChosen} inputProps={{ 'aria-label': t.importExport.file }}>
            {(props) => (
              <Button {...props} variant="default" leftSection={<IconFile size={16} stroke={1.5} aria-hidden />}>
                {t.importExport.chooseFile}
              </Button>
            )}
          </FileButton>
          {(format === 'auto' || format === 'documents') && (
            <FileButton
              multiple
              onChange={setChosen}
              inputProps={{ ...folderInput, 'aria-label': t.importExport.documents.chooseFolder }}
            >
              {(props) => (
                <Button {...props} variant="default" leftSection={<IconFolder size={16} stroke={1.5} aria-hidden />}>
                  {t.importExport.documents.chooseFolder}
                </Button>
              )}
            </FileButton>
          )}
          <span className={upload === null ? 'faint' : undefined}>
            {upload === null
              ? t.importExport.noFile
              : `${upload.file.name} · ${formatFileSize(upload.file.size, language)}`}
            {upload?.files !== undefined && ` · ${t.importExport.documents.fileCount({ count: upload.files.length })}`}
          </span>
        </div>
        {form.tried && upload === null && (
          <span className="smallError" role="alert">
            {t.importExport.fileMissing}
          </span>
        )}
      </div>
      <div className={classes.line}>
        <SubmitButton>{t.importExport.start}</SubmitButton>
        <span className="muted">{t.importExport.startHint}</span>
      </div>
    </Form>
  );
}

/**
 * A button that exports all records to a JSON Lines file. Attachments are left out in a browser session and, with a notice, if their total
 * size exceeds `maxAttachmentBytes`.
 */
function ExportSection() {
  const t = useText();
  const mayExport = useMay('record.export');
  const exporting = useAction(
    async () => {
      const name = `holdfast-${dayOf(new Date())}.jsonl`;
      // A browser session cannot ask how large the node's attachments are, and the file is built in memory.
      const includeFiles = !inBrowserSession() && (await api.filePolicy()).figures.bytes <= maxAttachmentBytes;
      if (!includeFiles && !inBrowserSession()) toast({ tone: 'idle', message: t.importExport.filesTooLarge });
      const text = await api.exportAll(includeFiles);
      const count = text.match(/"at":0,"absent":true/g)?.length ?? 0;
      if (count > 0) toast({ tone: 'bad', message: t.importExport.filesAbsent({ count }) });
      return saveText(
        { title: t.importExport.exportTitle, name, kind: t.importExport.exportKind, extensions: ['jsonl'] },
        text,
        'application/x-ndjson',
      );
    },
    {
      onSuccess: (savedPath) => {
        if (savedPath !== null) toast({ tone: 'good', message: t.importExport.exported({ path: savedPath }) });
      },
    },
  );
  if (!mayExport) return <p className="muted">{t.importExport.exportNotAllowed}</p>;
  return (
    <div className={classes.form}>
      <p className="muted">{inBrowserSession() ? t.browserAccess.exportHint : t.importExport.exportHint}</p>
      <div className={classes.line}>
        <Button
          variant="default"
          leftSection={<IconDownload size={16} stroke={1.5} aria-hidden />}
          onClick={exporting.run}
          loading={exporting.isPending}
        >
          {exporting.isPending ? t.importExport.exporting : t.importExport.exportButton}
        </Button>
      </div>
    </div>
  );
}
