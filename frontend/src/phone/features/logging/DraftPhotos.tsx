import { Button } from '@mantine/core';
import type { PhonePhoto } from '@/bridge/api.gen';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { type Draft, drafts, saveDraft } from '../../drafts';
import { savePhotoDraft, useActionFile } from '../../outbox';
import classes from '../jobs/jobs.module.css';
import { PhotoButtons } from '../jobs/Photos';
import { Picture } from '../jobs/Picture';

/** The node accepts no more in one action. */
const photosMax = 10;

/** Returns the photos that were added on a screen, oldest first. */
export const photosOn = (all: readonly Draft[], screen: string): PhonePhoto[] =>
  all.flatMap((draft) => (draft.screen === screen && draft.photo) || []);

interface DraftPhotosProps {
  screen: string;
  subject: string;
  onBusy: (isBusy: boolean) => void;
}

/** The photos of a form that has not been submitted. */
export function DraftPhotos({ screen, subject, onBusy }: DraftPhotosProps) {
  const t = useText();
  const photos = photosOn(useStore(drafts), screen);
  const add = async (file: File) =>
    photosOn(drafts.get(), screen).length < photosMax && savePhotoDraft(file, screen, subject);
  return (
    <>
      <ul className={classes.photos}>
        {photos.map((photo) => (
          <DraftPhoto key={photo.id} photo={photo} remove={() => saveDraft(`${screen}/${photo.id}`, '')} />
        ))}
      </ul>
      {photos.length < photosMax ? (
        <PhotoButtons add={add} onBusy={onBusy} />
      ) : (
        <p>{t.phoneLogging.photoLimit({ max: photosMax })}</p>
      )}
    </>
  );
}

/** A list item with a photo that can still be removed. */
export function DraftPhoto({ photo, remove }: { photo: PhonePhoto; remove: () => void }) {
  const t = useText();
  const source = useActionFile(photo.id);
  return (
    <li>
      {source !== undefined && <Picture source={source} name={photo.name} />}
      <Button variant="subtle" fullWidth onClick={remove}>
        {t.phoneLogging.removePhoto}
      </Button>
    </li>
  );
}
