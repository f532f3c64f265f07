import { Group } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { continuityQueries } from '@/bridge/continuity';
import type { PlanReadiness } from '@/bridge/api.gen';
import { formatDate, formatDurationMinutes } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Empty, Loaded } from '@/ui/states';
import classes from '@/ui/area.module.css';
import { ActivatePlanButtons } from './StartButtons';

/**
 * Lists continuity plans with the readiness of each and, for those that have steps, buttons to activate or exercise
 * them. With `major`, the id of a major incident, plans are activated for that incident and cannot be exercised.
 */
export function PlanList({
  thisSiteOnly = false,
  major,
}: {
  /** only the plans for this site */ thisSiteOnly?: boolean;
  major?: string;
}) {
  const t = useText();
  const query = useQuery(continuityQueries.readiness());
  const plans = (query.data?.plans ?? []).filter((readiness) => readiness.here || !thisSiteOnly);
  return (
    <Loaded query={query} lines={2}>
      {() =>
        plans.length === 0 ? (
          <Empty compact title={t.continuity.noPlans} hint={t.continuity.noPlansHint} />
        ) : (
          <ul className={classes.lines}>
            {plans.map((readiness) => (
              <li key={readiness.plan.id}>
                <div className={classes.wide}>
                  <RecordLink record={readiness.plan} />
                  <ReadinessSummary readiness={readiness} />
                </div>
                {major === undefined && (
                  <Link to="/continuity/plans/$id/readiness" params={{ id: readiness.plan.id }}>
                    {t.outageReadiness.title}
                  </Link>
                )}
                {readiness.steps > 0 && <ActivatePlanButtons plan={readiness.plan.id} major={major} />}
              </li>
            ))}
          </ul>
        )
      }
    </Loaded>
  );
}

/**
 * Shows a plan's status, recovery time and exercise dates. It warns if the plan was never exercised, is overdue, misses its RTO or has
 * findings.
 */
function ReadinessSummary({ readiness }: { readiness: PlanReadiness }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const due =
    readiness.due !== undefined &&
    readiness.exercised !== undefined &&
    t.continuity.due({ date: formatDate(new Date(readiness.due), language) });
  const overdue = readiness.due !== undefined && new Date(readiness.due) < now;
  const facts = [
    t.term(readiness.plan.statusLabel ?? ''),
    readiness.site?.title,
    t.continuity.takes({ duration: formatDurationMinutes(t, readiness.recovery) }),
    readiness.exercised !== undefined &&
      t.continuity.exercised({ date: formatDate(new Date(readiness.exercised), language) }),
    !overdue && due,
  ];
  const warnings = [
    readiness.exercised === undefined && t.continuity.never,
    overdue && due,
    readiness.rto > 0 &&
      readiness.recovery > readiness.rto &&
      t.continuity.exceedsRto({ duration: formatDurationMinutes(t, readiness.recovery - readiness.rto) }),
    readiness.findings > 0 && t.continuity.findings({ count: readiness.findings }),
  ].filter(Boolean);
  return (
    <Group gap="0 12px">
      <span className="muted">{facts.filter(Boolean).join(' · ')}</span>
      {warnings.length > 0 && <ToneBadge tone="risk" icon={IconAlertTriangle} label={warnings.join(' · ')} wrap />}
    </Group>
  );
}
