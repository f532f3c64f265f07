import { Alert, Button, Group, Stack } from '@mantine/core';
import { IconAlertTriangle, IconCloudDownload } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { TicketView } from '@/bridge/api.gen';
import { liveQuery } from '@/bridge/liveQuery';
import { followExternalLink } from '@/records/externalLinks';
import { numberOf, RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { FollowUp } from './FollowUp';

/** Says which tool a read-only copy comes from, how old it is, and how to work while that tool is down. */
export function CopyNotice({ ticket }: { ticket: TicketView }) {
  const messages = useText().apiImport.copy;
  const { data } = useQuery(liveQuery('/records/{id}/copy', { path: { id: ticket.id } }, () => true));
  const links = useQuery(liveQuery('/records/{id}/links', { path: { id: ticket.id } })).data?.links ?? [];
  if (data === undefined) return null;
  const { tool, number, url, currentAsOf, outdated } = data;
  const Icon = outdated ? IconAlertTriangle : IconCloudDownload;
  return (
    <Alert
      role="note"
      variant="light"
      {...(outdated ? { color: 'yellow' } : {})}
      icon={<Icon size={18} stroke={1.5} aria-hidden />}
      title={messages.title({ number, tool })}
    >
      <Stack gap="xs">
        <span>
          {outdated && <b>{messages.outdated} </b>}
          {messages.age} <RelativeTime at={currentAsOf} timed />
        </span>
        <span>{ticket.archived ? messages.deleted({ tool }) : messages.advice({ tool })}</span>
        {links
          .filter((link) => link.as === 'followed_up_by')
          .map(({ record }) => (
            <span key={record.id}>
              <b>{messages.followUp}</b>{' '}
              <RecordLink record={record} style={{ color: 'inherit', textDecoration: 'underline' }}>
                {numberOf(record)} {record.title}
              </RecordLink>
            </span>
          ))}
        <Group gap="xs">
          {/^https?:\/\//.test(url) && (
            <Button
              component="a"
              href={url}
              target="_blank"
              rel="noreferrer"
              size="compact-sm"
              variant="default"
              onClick={followExternalLink}
            >
              {messages.open({ tool })}
            </Button>
          )}
          <FollowUp ticket={ticket} />
        </Group>
      </Stack>
    </Alert>
  );
}
