import { Button, Group } from '@mantine/core';
import { IconExternalLink } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { inWindow, openLinkButton } from '@/bridge/window';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';

/** The buttons that open an asset, a person or a ticket in another tool. */
export function LinkButtons({ id }: { id: string }) {
  const t = useText();
  const { buttons = [] } =
    useQuery({
      queryKey: keys.linkButtons(id),
      queryFn: loaderOf('/records/{id}/link-buttons', { path: { id } }),
    }).data ?? {};
  if (buttons.length === 0) return null;
  return (
    <Group gap={6} my={4} role="group" aria-label={t.configTopics.linkButtons}>
      {buttons.map(({ label, address, asset }) => (
        <Button
          key={`${label} ${address}`}
          component="a"
          href={address}
          title={address}
          target="_blank"
          rel="noopener noreferrer"
          size="compact-sm"
          variant="default"
          leftSection={<IconExternalLink size={14} stroke={1.5} aria-hidden />}
          onClick={(event) => {
            if (!inWindow()) return;
            event.preventDefault();
            openLinkButton(address).catch(toastError);
          }}
        >
          {asset === undefined ? label : `${label}: ${asset}`}
        </Button>
      ))}
    </Group>
  );
}
