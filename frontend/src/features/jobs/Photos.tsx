import { Button } from '@mantine/core';
import { IconCamera } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useRef } from 'react';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { attachFile, uploads } from '@/state/uploads';
import { Section } from '@/ui/page';
import classes from './jobs.module.css';

/** Photos from the camera or from files. They hang on the job, where everybody finds them. */
export function Photos({ id }: { id: string }) {
  const t = useText();
  const client = useQueryClient();
  const picker = useRef<HTMLInputElement>(null);
  const { data } = useQuery(queries.attachments(id));
  const photos = (data?.attachments ?? []).filter((one) => one.picture && one.signer === undefined);
  const take = async (files: readonly File[]) => {
    const taken = await Promise.all(files.map((file) => attachFile(client, id, file, file.name)));
    const failed = uploads.get().find((one) => one.record === id && one.error !== null);
    if (taken.includes(false) && failed !== undefined) toastError(failed.error);
  };
  return (
    <Section title={t.visits.photos} hint={photos.length === 0 ? undefined : photos.length}>
      <ul className={classes.photos} aria-label={t.visits.photos}>
        {photos.map((one) => (
          <li key={one.item}>
            {one.state === 'here' ? (
              <img src={api.attachmentUrl(id, one.item)} alt={one.name} loading="lazy" />
            ) : (
              <span className="faint">{one.name}</span>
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
      {/* Phones and tablets offer their camera for this. */}
      <input
        ref={picker}
        type="file"
        accept="image/*"
        multiple
        hidden
        tabIndex={-1}
        aria-label={t.visits.takePhoto}
        onChange={(event) => {
          void take([...(event.currentTarget.files ?? [])]);
          event.currentTarget.value = '';
        }}
      />
    </Section>
  );
}
