import { Button, Group } from '@mantine/core';
import { IconPaperclip } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { Mark } from '@/ui/marks';

/** Says which of this person's files go out with a reply, and names one in it at a click. */
export function Enclosures({ id, text, add }: { id: string; text: string; add: (name: string) => void }) {
  const t = useText();
  const me = useQuery(queries.me()).data?.person?.id;
  const files = useQuery(queries.attachments(id)).data?.attachments ?? [];
  const names = [
    ...new Set(files.filter(({ by, name }) => by?.id === me && name.includes('.')).map(({ name }) => name)),
  ];
  if (names.length === 0) return null;
  return (
    <Group gap="xs">
      <span className="muted">{t.connections.named}</span>
      {names.map((name) =>
        text.includes(name) ? (
          <Mark key={name} tone="good" icon={IconPaperclip} label={name} />
        ) : (
          <Button
            key={name}
            size="compact-xs"
            variant="default"
            onClick={() => {
              add(name);
            }}
          >
            + {name}
          </Button>
        ),
      )}
    </Group>
  );
}
