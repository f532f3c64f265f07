import { Button, FileButton, Group, Input, Progress, Stack } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { describeError } from '@/state/toasts';
import { useText } from '@/state/language';
import { findSignedManifest, type SignedManifest, uploadUpdate } from './updateUpload';

/** Asks for the files of an update and uploads them. Closing it cancels the upload. */
export function AddUpdate({ close }: { close: () => void }) {
  const t = useText();
  const [files, setFiles] = useState<readonly File[]>([]);
  const [percent, setPercent] = useState(0);
  const running = useRef<AbortController>(null);
  useEffect(() => () => running.current?.abort(), []);
  const upload = useMutation({
    mutationFn: (chosen: SignedManifest) => {
      running.current = new AbortController();
      setPercent(0);
      return uploadUpdate(chosen, files, setPercent, running.current.signal);
    },
  });
  const signed = findSignedManifest(files);
  return (
    <Stack>
      <p className="muted">{t.updates.addHint}</p>
      <Group>
        <FileButton
          multiple
          onChange={(chosen) => {
            setFiles(chosen);
            upload.reset();
          }}
        >
          {(props) => (
            <Button {...props} variant="default" disabled={upload.isPending} data-autofocus>
              {t.updates.chooseFiles}
            </Button>
          )}
        </FileButton>
      </Group>
      {files.length > 0 && (
        <div style={{ overflowWrap: 'anywhere' }}>
          {files.map(({ name }) => (
            <div key={name}>{name}</div>
          ))}
        </div>
      )}
      {files.length > 0 && signed === undefined && <p role="alert">{t.updates.manifestMissing}</p>}
      {upload.isError && (
        <Input.Error role="alert" size="md">
          {describeError(upload.error).message}
        </Input.Error>
      )}
      {upload.isPending && <Progress value={percent} aria-label={t.updates.uploading} />}
      <Group>
        <Button
          loading={upload.isPending}
          disabled={signed === undefined}
          onClick={() => {
            if (signed !== undefined) upload.mutate(signed, { onSuccess: close });
          }}
        >
          {t.updates.verifyAndAdd}
        </Button>
        <Button variant="default" onClick={close}>
          {t.common.cancel}
        </Button>
      </Group>
    </Stack>
  );
}
