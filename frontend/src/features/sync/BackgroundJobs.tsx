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

/** Lists this device's background jobs with their last results, and offers to run a failed one again. */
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
            rows={jobs.map((job) => ({
              key: job.name,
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

function Result({ job: { name, label, lastRun, cause } }: { job: BackgroundJob }) {
  const t = useText().backgroundJobs;
  const client = useQueryClient();
  const retry = useMutation({
    mutationFn: () => post('/background-jobs/{name}/run', { path: { name } }),
    onSuccess: (jobs) => client.setQueryData(jobsQuery.queryKey, jobs),
    onError: toastError,
  });
  if (lastRun === undefined) return <ToneBadge tone="idle" icon={IconCircleMinus} label={t.notRun} />;
  if (cause === undefined) return <ToneBadge tone="good" icon={IconCircleCheck} label={t.succeeded} />;
  return (
    <>
      <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.failed({ cause })} wrap />{' '}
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
