import { Button } from '@mantine/core';
import { IconCamera } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useRef } from 'react';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { attachFile, toastFailedUpload } from '@/state/uploads';
import { Section } from '@/ui/page';
import classes from './jobs.module.css';

/**
 * Shows a job's photos, excluding signatures, with a button to take or upload more. They are attached to the job rather than the visit, so
 * that everybody finds them.
 */
export function Photos({ id }: { id: string }) {
  const t = useText();
  const client = useQueryClient();
  const picker = useRef<HTMLInputElement>(null);
  const { data } = useQuery(queries.attachments(id));
  const photos = (data?.attachments ?? []).filter(
    (attachment) => attachment.picture && attachment.signer === undefined,
  );
  const attachPhotos = async (files: readonly File[]) => {
    await Promise.all(files.map((file) => attachFile(client, id, file, file.name)));
    for (const file of files) toastFailedUpload(client, t, file);
  };
  return (
    <Section title={t.visits.photos} hint={photos.length === 0 ? undefined : photos.length}>
      <ul className={classes.photos} aria-label={t.visits.photos}>
        {photos.map((photo) => (
          <li key={photo.item}>
            {photo.state === 'here' ? (
              <img src={api.attachmentUrl(id, photo.item)} alt={photo.name} loading="lazy" />
            ) : (
              <span className="faint">{photo.name}</span>
            )}
          </li>
        ))}
      </ul>
      <Button
        size="md"
        variant="default"
        leftSection={<IconCamera size={20} stroke={1.5} aria-hidden />}
        onClick={() => picker.current?.click()}
      >
        {t.visits.takePhoto}
      </Button>
      {/* Phones and tablets offer the camera for this input. */}
      <input
        ref={picker}
        type="file"
        accept="image/*"
        multiple
        hidden
        tabIndex={-1}
        aria-label={t.visits.takePhoto}
        onChange={(event) => {
          void attachPhotos([...(event.currentTarget.files ?? [])]);
          event.currentTarget.value = '';
        }}
      />
    </Section>
  );
}
