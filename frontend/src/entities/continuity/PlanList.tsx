import { Group } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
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

/** Lists the continuity plans that can be activated, with the readiness of each. */
export function PlanList({
  here = false,
  major,
}: {
  /** only the plans for this site */ here?: boolean;
  major?: string;
}) {
  const t = useText();
  const query = useQuery(continuityQueries.readiness());
  const plans = (query.data?.plans ?? []).filter((one) => one.here || !here);
  return (
    <Loaded query={query} lines={2}>
      {() =>
        plans.length === 0 ? (
          <Empty compact title={t.continuity.noPlans} hint={t.continuity.noPlansHint} />
        ) : (
          <ul className={classes.lines}>
            {plans.map((one) => (
              <li key={one.plan.id}>
                <div className={classes.wide}>
                  <RecordLink record={one.plan} />
                  <ReadinessSummary one={one} />
                </div>
                {one.steps > 0 && <ActivatePlanButtons plan={one.plan.id} major={major} />}
              </li>
            ))}
          </ul>
        )
      }
    </Loaded>
  );
}

function ReadinessSummary({ one }: { one: PlanReadiness }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const due =
    one.due !== undefined && one.exercised !== undefined && t.continuity.due(formatDate(new Date(one.due), language));
  const overdue = one.due !== undefined && new Date(one.due) < now;
  const facts = [
    t.common.word(one.plan.statusLabel ?? ''),
    one.site?.title,
    t.continuity.takes(formatDurationMinutes(one.recovery)),
    one.exercised !== undefined && t.continuity.exercised(formatDate(new Date(one.exercised), language)),
    !overdue && due,
  ];
  const warnings = [
    one.exercised === undefined && t.continuity.never,
    overdue && due,
    one.rto > 0 && one.recovery > one.rto && t.continuity.over(formatDurationMinutes(one.recovery - one.rto)),
    one.findings > 0 && t.continuity.findings(one.findings),
  ].filter(Boolean);
  return (
    <Group gap="0 12px">
      <span className="muted">{facts.filter(Boolean).join(' · ')}</span>
      {warnings.length > 0 && <ToneBadge tone="risk" icon={IconAlertTriangle} label={warnings.join(' · ')} wrap />}
    </Group>
  );
}
