import { Button } from '@mantine/core';
import { IconAlertTriangle, IconCircleCheck, IconCircleMinus } from '@tabler/icons-react';
import { queryOptions, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { BackgroundJob } from '@/bridge/api.gen';
import { loaderOf, post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
import { refreshMilliseconds } from './healthReport';

const jobsQuery = queryOptions({
  queryKey: keys.backgroundJobs,
  queryFn: loaderOf('/background-jobs', {}),
  refetchInterval: refreshMilliseconds,
});

const hasFailed = (job: BackgroundJob) => job.cause !== undefined;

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
            columns={[{ label: t.job, rowHeader: true }, { label: t.lastRun }, { label: t.result }]}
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
  const retry = useMutation({
    mutationFn: () => post('/background-jobs/{name}/run', { path: { name } }),
    onSuccess: (jobs) => client.setQueryData(jobsQuery.queryKey, jobs),
    onError: toastError,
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
        onClick={() => {
          retry.mutate();
        }}
      >
        {t.retry}
      </Button>
    </>
  );
}
