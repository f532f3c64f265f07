import { Button } from '@mantine/core';
import { IconAlertTriangle, IconCircleCheck, IconCircleMinus } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { BackgroundJob } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
import { hasFailed, jobsQuery } from './healthReport';
import classes from './sync.module.css';

/** Lists the background jobs, failed ones first, and offers to run those of this device again. */
export function BackgroundJobs() {
  const t = useText().backgroundJobs;
  const query = useQuery(jobsQuery);
  return (
    <Section title={t.title} hint={t.hint}>
      <Loaded query={query}>
        {({ jobs }) => (
          <Table
            label={t.title}
            columns={[
              { label: t.job, rowHeader: true },
              { label: t.lastRun, className: classes.brief },
              { label: t.result },
            ]}
            rows={[...jobs.filter(hasFailed), ...jobs.filter((job) => !hasFailed(job))].map((job) => ({
              key: `${job.node ?? ''}/${job.name}`,
              cells: [
                job.label,
                job.lastRun !== undefined && <RelativeTime key="time" at={job.lastRun} timed />,
                <Result key="result" job={job} />,
              ],
            }))}
          />
        )}
      </Loaded>
    </Section>
  );
}

function Result({ job: { name, label, lastRun, cause, node } }: { job: BackgroundJob }) {
  const t = useText().backgroundJobs;
  const client = useQueryClient();
  const retry = useAction(() => post('/background-jobs/{name}/run', { path: { name } }), {
    onSuccess: (jobs) => client.setQueryData(jobsQuery.queryKey, jobs),
  });
  if (lastRun === undefined) return <ToneBadge tone="idle" icon={IconCircleMinus} label={t.notRun} />;
  if (cause === undefined) return <ToneBadge tone="good" icon={IconCircleCheck} label={t.succeeded} />;
  const badge = <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.failed({ cause })} wrap />;
  if (node !== undefined) return badge;
  return (
    <>
      {badge}{' '}
      <Button
        size="compact-sm"
        variant="default"
        loading={retry.isPending}
        aria-label={`${t.retry}: ${label}`}
        onClick={retry.run}
      >
        {t.retry}
      </Button>
    </>
  );
}
