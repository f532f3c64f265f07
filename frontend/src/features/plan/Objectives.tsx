import { IconAlertTriangle, IconCheck } from '@tabler/icons-react';
import type { ServiceBack } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { minutesText } from '@/lib/time';
import { useText } from '@/state/language';
import type { Figure } from '@/entities/reports/MetricSummary';
import { FigureTable } from '@/entities/reports/MetricTable';
import { RecordLink } from '@/records/links';
import { Mark } from '@/ui/badges';
import { Section } from '@/ui/page';

const describeMargin = (t: Catalogue, actual: number, objective: number): string =>
  actual > objective
    ? t.plans.missed(minutesText(actual - objective))
    : t.plans.reached(minutesText(objective - actual));

/** Returns the RTO of a plan or event as a metric, with the margin by which the recovery time meets or misses it. */
export function objectiveFigure(t: Catalogue, { recovery, rto }: { recovery: number; rto: number }): Figure {
  if (rto === 0) return { label: t.continuity.objective, value: '–' };
  return {
    label: t.continuity.objective,
    value: minutesText(rto),
    hint: describeMargin(t, recovery, rto),
    bad: recovery > rto,
  };
}

/** Compares each service's recovery time and data loss with its RTO and RPO. */
export function ServicesBack({
  services,
  dataLost,
}: {
  services: readonly ServiceBack[];
  dataLost?: number | undefined;
}) {
  const t = useText();
  const objectiveCell = (actual: number | undefined, objective: number | undefined) => {
    if (objective === undefined) return '–';
    if (actual === undefined) return minutesText(objective);
    const missed = actual > objective;
    return (
      <Mark
        tone={missed ? 'bad' : 'good'}
        icon={missed ? IconAlertTriangle : IconCheck}
        label={`${minutesText(objective)} (${describeMargin(t, actual, objective)})`}
        wrap
      />
    );
  };
  if (services.length === 0) return null;
  return (
    <Section title={t.serviceStatus.services}>
      <FigureTable
        label={t.plans.backAfter}
        columns={[
          t.continuity.service,
          t.plans.backAfter,
          `${t.continuity.objective} (RTO)`,
          `${t.plans.dataLost} (RPO)`,
        ].map((label) => ({ label }))}
        rows={services.map(({ service, back, rto, rpo }) => ({
          key: service.id,
          cells: [
            <RecordLink key="service" record={service} />,
            minutesText(back),
            objectiveCell(back, rto === 0 ? undefined : rto),
            objectiveCell(dataLost, rpo),
          ],
        }))}
      />
    </Section>
  );
}
