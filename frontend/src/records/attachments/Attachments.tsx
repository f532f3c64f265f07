import { Button, Progress } from '@mantine/core';
import { IconDownload, IconFile, IconPaperclip, IconX } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { Attachment } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { formatFileProgress, formatFileSize } from '@/lib/fileSize';
import { errorMessage } from '@/lib/i18n';
import { useStore } from '@/lib/store';
import { useLanguage, useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { describeError, toast, toastError } from '@/state/toasts';
import { attachFile, cancelUpload, restoreUploads, retryUpload, type PendingUpload, uploads } from '@/state/uploads';
import { RelativeTime } from '@/ui/RelativeTime';
import { Dialog } from '@/ui/Dialog';
import { RecordLink } from '@/records/links';
import { PendingDot } from '@/ui/PendingDot';
import { reveal } from '@/ui/reveal';
import { EraseButton } from '@/records/EraseButton';
import { IconButton, TextButton } from '@/ui/buttons';
import { DropHint } from './DropHint';
import { type NamedFile, useDroppedFiles } from './useDroppedFiles';
import { saveAttachment } from './saveAttachment';
import classes from './attachments.module.css';

/**
 * Lists a record's attachments and running uploads, and opens pictures in a preview dialog. Files are added by button, shortcut, drop or
 * paste.
 */
export function Attachments({ id, readOnly = false }: { id: string; readOnly?: boolean }) {
  const t = useText();
  const client = useQueryClient();
  const { data } = useQuery(queries.attachments(id));
  const picker = useRef<HTMLInputElement>(null);
  const [shown, setShown] = useState<Attachment | null>(null);
  const recordUploads = useStore(uploads).filter((upload) => upload.record === id);
  useEffect(() => {
    if (data !== undefined) restoreUploads(t, id, data.attachments);
  }, [t, id, data]);
  const attachAll = (files: NamedFile[]) => {
    void Promise.all(files.map(({ file, name }) => attachFile(client, id, file, name))).then((all) => {
      const attached = all.filter(Boolean).length;
      if (attached > 0) toast({ tone: 'good', message: t.attachments.attached({ count: attached }) });
    });
  };
  const dragged = useDroppedFiles(t.attachments.screenshot, attachAll, () => {
    toast({ tone: 'bad', message: t.attachments.noFolder });
  });
  const pick = () => picker.current?.click();
  useShortcuts([{ keys: 'u', label: t.attachments.shortcut, group: 'ticket', run: pick }]);
  const files = data?.attachments ?? [];
  const isEmpty = files.length + recordUploads.length === 0;
  return (
    <section
      id="record-attachments"
      data-empty={isEmpty || undefined}
      className="tightStack"
      aria-label={t.attachments.title}
      data-attach-zone
    >
      <div className={classes.head}>
        {!isEmpty && <h2>{t.attachments.title}</h2>}
        {files.length > 0 && <span className="muted num">{files.length}</span>}
        {!readOnly && (
          <TextButton title={t.attachments.hint} onClick={pick}>
            <IconPaperclip size={14} stroke={1.5} aria-hidden />
            {t.attachments.attach}
          </TextButton>
        )}
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          tabIndex={-1}
          aria-label={t.attachments.attach}
          onChange={(e) => {
            attachAll([...(e.currentTarget.files ?? [])].map((file) => ({ file, name: file.name })));
            e.currentTarget.value = '';
          }}
        />
      </div>
      {files.length > 0 && (
        <ul className={classes.list} aria-label={t.attachments.list}>
          {files.map((attachment) => (
            <AttachmentRow
              key={attachment.item}
              id={attachment.on?.id ?? id}
              file={attachment}
              show={() => {
                setShown(attachment);
              }}
            />
          ))}
        </ul>
      )}
      {recordUploads.length > 0 && (
        <ul className={classes.list} aria-label={t.attachments.sending}>
          {recordUploads.map((upload) => (
            <UploadRow key={upload.item} upload={upload} />
          ))}
        </ul>
      )}
      {dragged !== null && (
        <DropHint title={t.attachments.drop} detail={dragged === 'exceptMail' ? t.mailFiles.dropOnRecord : undefined} />
      )}
      <Dialog
        opened={shown !== null}
        onClose={() => {
          setShown(null);
        }}
        title={shown?.name}
        size="xl"
      >
        {shown !== null && (
          <img className={classes.picture} src={api.attachmentUrl(shown.on?.id ?? id, shown.item)} alt={shown.name} />
        )}
      </Dialog>
    </section>
  );
}

/** One attachment with its thumbnail and details, and buttons to save it, fetch it from another device or erase it. */
function AttachmentRow({ id, file, show }: { id: string; file: Attachment; show: () => void }) {
  const t = useText();
  const language = useLanguage();
  const save = () => {
    saveAttachment(t, id, file);
  };
  const [isRequested, setRequested] = useState(false);
  const ready = file.state === 'here';
  return (
    <li className={classes.row}>
      {file.picture && ready ? (
        <button
          type="button"
          className={classes.thumb}
          aria-label={t.attachments.show({ name: file.name })}
          onClick={show}
        >
          <img src={api.attachmentUrl(id, file.item)} alt="" loading="lazy" />
        </button>
      ) : (
        <span className={classes.thumb}>
          <IconFile size={20} stroke={1.5} aria-hidden />
        </span>
      )}
      <div className={classes.what}>
        <span className={classes.name}>
          <b title={file.name}>{file.name}</b>
          {file.pending && <PendingDot />}
        </span>
        <span className={classes.meta}>
          {file.earlier === true && <b>{t.attachments.earlier}</b>}
          {file.withheld === true && file.earlier !== true && <b>{t.attachments.withheld}</b>}
          <span className="num">{formatFileSize(file.size, language)}</span>
          <span>{file.media}</span>
          {file.by !== null && <span>{t.attachments.by({ person: file.by.title })}</span>}
          <RelativeTime at={file.at} />
          {file.on !== undefined && <RecordLink record={file.on}>{file.on.number ?? file.on.title}</RecordLink>}
        </span>
        {!ready && <DownloadProgress file={file} isRequested={isRequested} />}
      </div>
      <span className={classes.actions}>
        {ready ? (
          <IconButton
            aria-label={t.attachments.save({ name: file.name })}
            title={t.attachments.saveShort}
            onClick={save}
          >
            <IconDownload size={16} stroke={1.5} />
          </IconButton>
        ) : (
          <FetchButton
            id={id}
            file={file}
            onRequested={() => {
              setRequested(true);
            }}
          />
        )}
        {!file.pending && <EraseButton record={id} field="attachments" item={file.item} contentName={file.name} />}
      </span>
    </li>
  );
}

/** Shows the download progress of an attachment, or what the download is waiting for. */
function DownloadProgress({ file, isRequested }: { file: Attachment; isRequested: boolean }) {
  const t = useText();
  const language = useLanguage();
  const [part, whole] = formatFileProgress(file.received, file.size, language);
  // A peer sends one file at a time, so the others have no bytes yet.
  const isQueued = file.received === 0 && !isRequested;
  const state = {
    coming: isQueued ? t.attachments.queued : t.attachments.coming,
    waiting:
      file.device.name === '' ? t.attachments.waitingForAnyDevice : t.attachments.waiting({ device: file.device.name }),
    elsewhere: t.attachments.elsewhere,
    here: '',
  }[file.state];
  const why = isRequested ? `${state} (${t.attachments.prioritised})` : state;
  const text = `${t.attachments.progress({ received: part, total: whole })}, ${why}`;
  if (file.received === 0) return <span className={`${classes.bar ?? ''} ${classes.absent ?? ''}`}>{why}</span>;
  return (
    <span className={classes.bar}>
      <Progress
        value={file.size === 0 ? 0 : (100 * file.received) / file.size}
        size="xs"
        aria-label={text}
        transitionDuration={100}
      />
      <span>{text}</span>
    </span>
  );
}

/** A button that asks the program to download an attachment from another device, ahead of all others. */
function FetchButton({ id, file, onRequested }: { id: string; file: Attachment; onRequested: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const fetchNow = () => {
    api.fetchAttachment(id, file.item).then((all) => {
      client.setQueryData(keys.attachments(id), all);
      onRequested();
    }, toastError);
  };
  return (
    <Button
      variant="default"
      size="compact-xs"
      onClick={fetchNow}
      aria-label={t.attachments.fetchOf({ name: file.name })}
    >
      {t.attachments.fetch}
    </Button>
  );
}

/** Shows an upload's progress, or its error with a retry button. The upload can be cancelled. */
function UploadRow({ upload }: { upload: PendingUpload }) {
  const t = useText();
  const client = useQueryClient();
  const language = useLanguage();
  const [part, whole] = formatFileProgress(upload.sent, upload.file.size, language);
  const failed = upload.error !== null ? describeError(upload.error) : null;
  return (
    <li className={classes.row}>
      <span className={classes.thumb}>
        <IconFile size={20} stroke={1.5} aria-hidden />
      </span>
      <div className={classes.what}>
        <span className={classes.name}>
          <b title={upload.name}>{upload.name}</b>
        </span>
        {failed === null ? (
          <span className={classes.bar}>
            <Progress
              value={upload.file.size === 0 ? 100 : (100 * upload.sent) / upload.file.size}
              size="xs"
              aria-label={upload.name}
              transitionDuration={100}
            />
            <span>{t.attachments.progress({ received: part, total: whole })}</span>
          </span>
        ) : (
          <span ref={reveal} className="smallError" role="alert">
            {failed.message === ''
              ? t.errors.code({ code: failed.code })
              : errorMessage(t, failed.code, failed.message)}
          </span>
        )}
      </div>
      <span className={classes.actions}>
        {failed !== null && (
          <Button
            variant="default"
            size="compact-xs"
            onClick={() => void retryUpload(client, upload.item)}
            aria-label={t.attachments.retryOf({ name: upload.name })}
          >
            {t.attachments.retry}
          </Button>
        )}
        <IconButton
          aria-label={t.attachments.cancelOf({ name: upload.name })}
          title={t.attachments.cancel}
          onClick={() => {
            cancelUpload(upload.item);
          }}
        >
          <IconX size={16} stroke={1.5} />
        </IconButton>
      </span>
    </li>
  );
}
