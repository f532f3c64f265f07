import { IconAlertTriangle, IconHelpCircle } from '@tabler/icons-react';
import type { HealthReport } from '@/bridge/api.gen';
import { RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import classes from './clusterHealth.module.css';
import { failingChecks } from './healthReport';

/** Says how old a stale report is, and lists the failing checks with their advice and incidents. */
export function HealthProblems({ report }: { report: HealthReport }) {
  const t = useText();
  const failing = failingChecks(report);
  if (failing.length === 0 && !report.stale) return null;
  return (
    <section className={classes.faults} aria-label={t.nodeHealth.problems}>
      <ul>
        {report.stale && (
          <li>
            <IconHelpCircle size={16} aria-hidden />
            <span>
              {report.asOf === undefined ? t.nodeHealth.noReport : t.nodeHealth.stale}{' '}
              <RelativeTime at={report.asOf} timed />
            </span>
          </li>
        )}
        {failing.map(({ key, check }) => (
          <li key={key}>
            <IconAlertTriangle size={16} aria-hidden />
            <span>
              <strong>{check.problem}</strong>
              <br />
              {check.advice}
            </span>
            {check.incident !== undefined && check.incident !== null && (
              <RecordLink record={check.incident}>{check.incident.number}</RecordLink>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
