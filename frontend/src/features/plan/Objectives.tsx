import { IconAlertTriangle, IconCheck } from '@tabler/icons-react';
import type { ServiceRecovery } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { formatDurationMinutes } from '@/lib/time';
import { useText } from '@/state/language';
import type { MetricSummaryItem } from '@/entities/reports/MetricSummary';
import { Table } from '@/ui/Table';
import { RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';

/** Says by how much an actual duration meets or misses an RTO or RPO. Both are given in minutes. */
const describeMargin = (t: Catalogue, actual: number, objective: number): string =>
  actual > objective
    ? t.plans.missed({ duration: formatDurationMinutes(t, actual - objective) })
    : t.plans.reached({ duration: formatDurationMinutes(t, objective - actual) });

/**
 * Returns the RTO of a plan or event as a metric, with the margin by which the recovery time meets or misses it. Both
 * are in minutes; an RTO of 0 means that none is set. A recovery that an exercise has not demonstrated meets no RTO.
 */
export function rtoMetric(
  t: Catalogue,
  { recovery, rto }: { recovery: number; rto: number },
  isUnproven = false,
): MetricSummaryItem {
  if (rto === 0) return { label: t.continuity.objective, value: '–' };
  return {
    label: t.continuity.objective,
    value: formatDurationMinutes(t, rto),
    hint: isUnproven ? t.plans.unproven : describeMargin(t, recovery, rto),
    bad: isUnproven || recovery > rto,
  };
}

/**
 * Compares each service's recovery time with its RTO, and `dataLost` (in minutes, the same for all services) with its
 * RPO. Without `dataLost`, the RPO is shown without a comparison. Until the event has ended, the times of unproven services are forecasts.
 */
export function ServiceRecoveryTable({
  services,
  dataLost,
  hasEnded = false,
}: {
  services: readonly ServiceRecovery[];
  dataLost?: number | undefined;
  hasEnded?: boolean;
}) {
  const t = useText();
  const objectiveCell = (actual: number | undefined, objective: number | undefined) => {
    if (objective === undefined) return '–';
    if (actual === undefined) return formatDurationMinutes(t, objective);
    const missed = actual > objective;
    return (
      <ToneBadge
        tone={missed ? 'bad' : 'good'}
        icon={missed ? IconAlertTriangle : IconCheck}
        label={`${formatDurationMinutes(t, objective)} (${describeMargin(t, actual, objective)})`}
        wrap
      />
    );
  };
  const unprovenCell = (rto: number) =>
    rto === 0 ? (
      '–'
    ) : (
      <ToneBadge
        tone="bad"
        icon={IconAlertTriangle}
        label={`${formatDurationMinutes(t, rto)} (${t.plans.unproven})`}
        wrap
      />
    );
  if (services.length === 0) return null;
  return (
    <Section title={t.serviceStatus.services}>
      <Table
        scrollable
        label={t.plans.recoveryTime}
        columns={[t.continuity.service, t.plans.recoveryTime, t.continuity.objective, `${t.plans.dataLost} (RPO)`].map(
          (label) => ({ label }),
        )}
        rows={services.map(({ service, back, rto, rpo, unproven }) => ({
          key: service.id,
          cells: [
            <RecordLink key="service" record={service} />,
            ...(hasEnded && unproven === true
              ? ['–', unprovenCell(rto)]
              : [formatDurationMinutes(t, back), objectiveCell(back, rto === 0 ? undefined : rto)]),
            objectiveCell(dataLost, rpo),
          ],
        }))}
      />
    </Section>
  );
}
