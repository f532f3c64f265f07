import { queryOptions } from '@tanstack/react-query';
import type { BackgroundJob, HealthReport, Member } from '@/bridge/api.gen';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';

/** Samples and the results of jobs are not records, so no change event announces them. */
export const refreshMilliseconds = 5000;

/** The health of all nodes, which only those who manage the cluster may read. */
export const nodeHealthQuery = queryOptions({
  queryKey: keys.nodeHealth,
  queryFn: loaderOf('/health', {}),
  refetchInterval: refreshMilliseconds,
});

/** Returns the failing checks of all nodes and of the cluster, each with a unique key. */
export function failingChecks(report: HealthReport) {
  return [...report.nodes, { id: 'cluster', checks: report.checks }].flatMap(({ id, checks }) =>
    checks.filter((check) => check.state === 'failing').map((check) => ({ key: `${id} ${check.name}`, check })),
  );
}

/** Takes the reachability of a node that this device does not check itself from a current health report. */
export function withReportedHealth(member: Member, report: HealthReport | undefined): Member {
  if (member.unknown !== true || report === undefined || report.stale) return member;
  const state = report.nodes.find(({ id }) => id === member.id)?.checks.find(({ name }) => name === 'reachable')?.state;
  return state === undefined || state === 'unknown' ? member : { ...member, unknown: false, healthy: state === 'ok' };
}

export const jobsQuery = queryOptions({
  queryKey: keys.backgroundJobs,
  queryFn: loaderOf('/background-jobs', {}),
  refetchInterval: refreshMilliseconds,
});

export const hasFailed = (job: BackgroundJob) => job.cause !== undefined;
