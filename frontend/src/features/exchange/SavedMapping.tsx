import { Button, FileButton, TextInput } from '@mantine/core';
import { useRef, useState } from 'react';
import type { Import, ImportTable, SiteMappingResult } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { saveText } from '@/bridge/window';
import type { Catalogue } from '@/lib/i18n';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { toastDownload } from '@/records/downloadToast';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { FormDialog, useForm } from '@/ui/Form';
import classes from './exchange.module.css';
import type { Corrections } from './useCorrections';

interface Props {
  job: Import;
  table: ImportTable;
  corrections: Corrections;
}

const quiet = { variant: 'default', size: 'xs' } as const;

function report(t: Catalogue, { published }: SiteMappingResult, message: string) {
  toast(published ? { tone: 'good', message } : { tone: 'idle', message: t.importExport.saved.drafted });
}

/** Says which saved mapping a table has got, and declines or removes it. */
export function SavedMapping({ job, table: { saved }, corrections }: Props) {
  const t = useText();
  const texts = t.importExport.saved;
  const mayPublish = useMay('config.publish');
  const remove = useAction(async () => {
    report(t, await post('/imports/{id}/remove-mapping', { path: { id: job.id } }), texts.removed);
    await corrections.correct('saved', '', {});
  });
  if (saved === undefined) return null;
  return (
    <div className={`${classes.line ?? ''} ${classes.hint ?? ''}`}>
      <span role="status">
        {saved.name === undefined
          ? texts.device[saved.state === 'used' ? 'used' : 'declined']
          : texts.site[saved.state]({ name: saved.name })}
      </span>
      {saved.state !== 'other_kind' && (
        <Button
          {...quiet}
          onClick={() => void corrections.correct('saved', '', { ignoreSaved: saved.state === 'used' })}
        >
          {saved.state === 'used' ? texts.decline : texts.use}
        </Button>
      )}
      {saved.name !== undefined && mayPublish && (
        <ConfirmButton label={texts.remove} message={texts.removeHint} onConfirm={remove.run} />
      )}
    </div>
  );
}

/** Loads a mapping from a file, downloads it, or saves it for the site once it `isComplete`. */
export function MappingActions({
  job,
  table: { saved, reusable },
  corrections,
  isComplete,
}: Props & { isComplete: boolean }) {
  const t = useText();
  const texts = t.importExport.saved;
  const mayPublish = useMay('config.publish');
  const [name, setName] = useState<string | null>(null);
  const resetFile = useRef<() => void>(null);
  const form = useForm(async () => {
    if (await corrections.confirm())
      report(
        t,
        await post('/imports/{id}/save-mapping', { path: { id: job.id }, body: { name: name ?? '' } }),
        texts.done,
      );
    else toast({ tone: 'bad', message: texts.notSaved });
    setName(null);
  });
  const download = useAction(async () => {
    const file = { title: texts.download, name: 'mapping.yaml', kind: t.importExport.mapping, extensions: ['yaml'] };
    toastDownload(t, await saveText(file, job.mapping ?? '', 'application/yaml'));
  });
  const load = useAction(async (file: File) => corrections.correct('mapping', '', {}, await file.text()));
  return (
    <>
      <div className={classes.mappingActions}>
        <FileButton
          resetRef={resetFile}
          accept=".yaml,.yml,.json"
          inputProps={{ 'aria-label': texts.load }}
          onChange={(file) => {
            if (file !== null) load.mutate(file);
            resetFile.current?.(); // An input ignores the file that it already holds.
          }}
        >
          {(props) => (
            <Button {...props} {...quiet}>
              {texts.load}
            </Button>
          )}
        </FileButton>
        <Button {...quiet} disabled={corrections.isChecking} onClick={download.run}>
          {texts.download}
        </Button>
        {reusable === true && mayPublish && (
          <Button
            {...quiet}
            disabled={!isComplete && name === null}
            onClick={() => {
              setName(saved?.name ?? job.name.replace(/\.\w+$/, ''));
            }}
          >
            {texts.save}
          </Button>
        )}
      </div>
      {name !== null && (
        <FormDialog
          title={texts.saveTitle}
          form={form}
          submitLabel={t.common.save}
          disabled={name.trim() === ''}
          onClose={() => {
            setName(null);
          }}
        >
          <TextInput
            label={texts.name}
            description={texts.saveHint}
            maxLength={100}
            value={name}
            onChange={(event) => {
              setName(event.currentTarget.value);
            }}
          />
        </FormDialog>
      )}
    </>
  );
}
