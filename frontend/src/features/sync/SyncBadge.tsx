import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { NavCount } from '@/ui/NavCount';
import { failingChecks, nodeHealthQuery } from './healthReport';

/** The navigation badge: a warning of failing health checks for those who manage the cluster, and the number of sync conflicts. */
export function SyncBadge() {
  const t = useText();
  const status = useQuery(queries.sync()).data;
  const enabled = useMay('cluster.manage') && (status?.peers ?? []).length > 0;
  const report = useQuery({ ...nodeHealthQuery, refetchInterval: 30_000, enabled }).data;
  const label = t.nodeHealth.problems;
  return (
    <>
      {enabled && report !== undefined && !report.stale && failingChecks(report).length > 0 && (
        <IconAlertTriangle size={16} color="var(--hf-risk)" role="img" aria-label={label} />
      )}
      <NavCount count={status?.decisions} />
    </>
  );
}
