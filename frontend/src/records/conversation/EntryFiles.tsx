import { Button, Group } from '@mantine/core';
import { IconPaperclip } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { EntryFile } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { saveAttachment } from '../attachments/saveAttachment';
import classes from './conversation.module.css';

interface EntryFilesProps {
  /** the record that holds the files */
  id: string;
  files: readonly EntryFile[];
  /** the Markdown that the files belong to */
  text: string;
}

/** Shows the pictures of a reply, note or description that its text does not embed, and for each file a button that saves it to disk. */
export function EntryFiles({ id, files, text }: EntryFilesProps) {
  const t = useText();
  const attachments = useQuery({ ...queries.attachments(id), enabled: files.length > 0 }).data?.attachments ?? [];
  if (files.length === 0) return null;
  const pictures = attachments.filter(
    ({ item, picture, state }) =>
      picture && state === 'here' && !text.includes(item) && files.some((file) => file.item === item),
  );
  return (
    <>
      {pictures.map(({ item, name }) => (
        <img key={item} className={classes.picture} src={api.attachmentUrl(id, item)} alt={name} loading="lazy" />
      ))}
      <Group gap="xs" mt={4}>
        {files.map((file) => (
          <Button
            key={file.item}
            variant="default"
            size="compact-xs"
            leftSection={<IconPaperclip size={14} stroke={1.5} aria-hidden />}
            title={t.attachments.saveShort}
            onClick={() => {
              saveAttachment(t, id, file);
            }}
          >
            {file.name}
          </Button>
        ))}
      </Group>
    </>
  );
}
