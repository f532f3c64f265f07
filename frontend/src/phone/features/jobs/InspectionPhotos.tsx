import { useState } from 'react';
import type { InspectionItem, PhoneInspection } from '@/bridge/api.gen';
import { useStore } from '@/lib/store';
import { isPhotoOf, photoName } from '@/records/inspections/answers';
import { isPicture } from '@/records/inspections/isPicture';
import { useText } from '@/state/language';
import { drafts, saveDraft } from '../../drafts';
import { savePhotoDraft } from '../../outbox';
import { Buttons, Notice } from '../../ui/layout';
import { DraftPhoto, photosOn } from '../logging/DraftPhotos';
import classes from './jobs.module.css';
import { PhotoButton } from './Photos';
import { Picture } from './Picture';

interface InspectionPhotosProps {
  inspection: PhoneInspection;
  item: InspectionItem;
  screen: string;
  onBusy: (isBusy: boolean) => void;
}

/** The photos of an item. Those taken here are drafts until the inspection is finished, so that a wrong one never leaves the phone. */
export function InspectionPhotos({
  inspection: { title, pictures = [] },
  item,
  screen,
  onBusy,
}: InspectionPhotosProps) {
  const t = useText();
  const [isRefused, setRefused] = useState(false);
  const isOwn = ({ name }: { name: string }) => isPhotoOf(item, name);
  const taken = photosOn(useStore(drafts), screen).filter(isOwn);
  const add = async (file: File) => {
    const isAccepted = await isPicture(file);
    setRefused(!isAccepted);
    return isAccepted && savePhotoDraft(new File([file], photoName(item, file), { type: file.type }), screen, title);
  };
  return (
    <div className={classes.form}>
      <ul className={classes.photos}>
        {pictures.filter(isOwn).map(({ path }) => (
          <li key={path}>
            <Picture source={path} name={item.label} />
          </li>
        ))}
        {taken.map((photo) => (
          <DraftPhoto key={photo.id} photo={photo} remove={() => saveDraft(`${screen}/${photo.id}`, '')} />
        ))}
      </ul>
      {isRefused && <Notice tone="bad">{t.maintenance.notPicture}</Notice>}
      <Buttons>
        <PhotoButton add={add} onBusy={onBusy} label={t.phoneJobs.takePhoto} capture="environment" />
      </Buttons>
    </div>
  );
}
