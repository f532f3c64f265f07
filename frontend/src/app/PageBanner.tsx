import { Button } from '@mantine/core';
import { IconBellRinging } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { OpenPage } from '@/bridge/api.gen';
import { connectionQueries } from '@/bridge/connections';
import { post } from '@/bridge/http';
import { RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import classes from './pageBanner.module.css';

const linesMax = 3;

/**
 * Shows up to three of the user's on-call pages on every screen, and counts the rest. They cannot be dismissed, and
 * disappear once somebody has acknowledged them.
 */
export function PageBanner() {
  const messages = useText().pages;
  const pages = useQuery(connectionQueries.notifications()).data?.pages ?? [];
  if (pages.length === 0) return null;
  return (
    <section className={classes.banner} role="alert" aria-label={messages.title}>
      {pages.slice(0, linesMax).map((page) => (
        <PageLine key={page.record.id} page={page} />
      ))}
      {pages.length > linesMax && <span>{messages.more({ count: pages.length - linesMax })}</span>}
    </section>
  );
}

/** Shows one on-call page with a link to its incident, and a button that acknowledges it and reports the result in a toast. */
function PageLine({ page: { record, failure } }: { page: OpenPage }) {
  const t = useText();
  const acknowledging = useAction(() => post('/pages/{incident}/acknowledge', { path: { incident: record.id } }), {
    onSuccess: ({ assignee }) => {
      toast({
        tone: 'good',
        message:
          assignee === undefined ? t.pages.acknowledged : t.pages.acknowledgedAndAssigned({ name: assignee.title }),
      });
    },
  });
  return (
    <div className={classes.line}>
      <IconBellRinging size={18} stroke={1.5} aria-hidden />
      <strong>{t.notifications.occasions.call_out}</strong>
      <RecordLink record={record}>{[record.number, record.title].filter(Boolean).join(' ')}</RecordLink>
      {failure !== undefined && <span>{failure}</span>}
      <Button size="xs" loading={acknowledging.isPending} onClick={acknowledging.run}>
        {t.pages.acknowledge}
      </Button>
    </div>
  );
}
