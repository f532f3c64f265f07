import { Button, Group } from '@mantine/core';
import { IconPaperclip } from '@tabler/icons-react';
import type { ConversationEntry } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { saveAttachment } from '../attachments/saveAttachment';

/** One button for each file of a reply or note, which saves that file to disk. */
export function EntryFiles({ id, entry }: { id: string; entry: ConversationEntry }) {
  const t = useText();
  const files = entry.files ?? [];
  if (files.length === 0) return null;
  return (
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
  );
}
