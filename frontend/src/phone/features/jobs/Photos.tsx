import { Button, FileButton } from '@mantine/core';
import { useRef, useState } from 'react';
import { useText } from '@/state/language';
import { enqueue, useUnsent } from '../../outbox';
import { Buttons, Section } from '../../ui/layout';
import { type JobProps, subjectOf } from './job';
import classes from './jobs.module.css';
import { Picture, UnsentPicture } from './Picture';
import { scalePhoto } from './scalePhoto';

/** Shows a job's pictures and the names of its other files, with buttons for the camera and the gallery. */
export function Photos({ job }: JobProps) {
  const t = useText();
  const unsent = useUnsent('photo').filter(({ record }) => record === job.id);
  const attach = (file: File) =>
    enqueue('photo', { record: job.id, input: {}, label: (t) => t.phoneJobs.photo, subject: subjectOf(job), file });
  return (
    <Section title={t.visits.photos}>
      <ul className={classes.photos}>
        {job.files.map(({ item, name, picture }) => (
          <li key={item}>
            <Picture source={picture} name={name} />
          </li>
        ))}
        {unsent.map(({ id, input }) => (
          <li key={id}>
            <UnsentPicture action={id} name={input.file.name} />
          </li>
        ))}
      </ul>
      <PhotoButtons add={attach} />
    </Section>
  );
}

interface PhotoButtonsProps {
  /** Stores a photo, and reports whether the next one may follow. */
  add: (photo: File) => Promise<boolean>;
  onBusy?: (isBusy: boolean) => void;
}

/** The buttons for the camera and the gallery. */
export function PhotoButtons(props: PhotoButtonsProps) {
  const t = useText();
  return (
    <Buttons>
      <PhotoButton {...props} label={t.phoneJobs.takePhoto} capture="environment" />
      <PhotoButton {...props} label={t.phoneJobs.choosePhotos} />
    </Buttons>
  );
}

/** A button for the camera, with `capture`, or else for the gallery. */
export function PhotoButton({
  add,
  onBusy,
  label,
  capture,
}: PhotoButtonsProps & { label: string; capture?: 'environment' }) {
  const reset = useRef<() => void>(null);
  const [isBusy, setBusy] = useState(false);
  const attach = async (files: File[]) => {
    setBusy(true);
    onBusy?.(true);
    // One at a time, because a decoded photo takes 50 MB or more.
    for (const file of files) if (!(await add(await scalePhoto(file)))) break;
    reset.current?.();
    setBusy(false);
    onBusy?.(false);
  };
  return (
    <FileButton accept="image/*" multiple capture={capture} resetRef={reset} onChange={attach}>
      {(button) => (
        <Button variant="default" loading={isBusy} {...button}>
          {label}
        </Button>
      )}
    </FileButton>
  );
}
