import { Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { AssetPlan } from '@/bridge/api.gen';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { formatDate } from '@/lib/time';
import type { SectionProps } from '@/records/feature';
import { Property } from '@/records/fields/Property';
import { DueDay } from '@/records/inspections/DueDay';
import { numberOf, RecordLink } from '@/records/links';
import { fieldNamed } from '@/records/page/RecordPage';
import { useLanguage, useText } from '@/state/language';
import { StatusBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import classes from './asset.module.css';

/** Shows when an asset is next due under each maintenance plan, and its past inspections. */
export function AssetMaintenance({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const { id } = record;
  const { data } = useQuery({
    queryKey: [...keys.stock, 'maintenance', id],
    queryFn: loaderOf('/assets/{id}/maintenance', { path: { id } }),
  });
  const entered = fieldNamed(record, 'meter_reading');
  const isEntered = (entered?.value ?? null) !== null;
  if (data === undefined || (data.plans.length + data.total === 0 && !isEntered)) return null;
  // An inspection or an inventory may have a newer reading than the one that was entered here.
  const newest = data.plans.find((plan) => plan.meter > 0)?.meter;
  const meter = entered && newest !== undefined ? { ...entered, value: newest, display: String(newest) } : entered;
  const hasMeter = isEntered || newest !== undefined || data.plans.some(({ nextMeter }) => nextMeter !== undefined);
  return (
    <Section title={t.maintenance.title}>
      <Stack gap="xs">
        {data.plans.map((plan) => (
          <NextDue key={plan.plan.id} plan={plan} />
        ))}
        {meter !== undefined && hasMeter && (
          <Property recordId={id} kind={record.kind} field={meter} siblings={record.fields} edits={edits} />
        )}
        {data.total > 0 && (
          <ul className={classes.lines} aria-label={t.maintenance.history}>
            {data.history.map((past) => (
              <li key={past.id}>
                <span className="num muted">{formatDate(new Date(past.at), language)}</span>
                <RecordLink record={past} className="ellipsis" />
                <StatusBadge status={past.status ?? ''} label={past.statusLabel ?? ''} phase={past.statusPhase ?? ''} />
              </li>
            ))}
          </ul>
        )}
        {data.total > data.history.length && (
          <Link to="/inspections" search={{ view: 'all', filter: `inspected_asset:${id}` }}>
            {t.maintenance.allInspections}
          </Link>
        )}
      </Stack>
    </Section>
  );
}

function NextDue({ plan: { plan, inspection, nextDue, nextMeter } }: { plan: AssetPlan }) {
  const t = useText();
  return (
    <Group gap="sm">
      <RecordLink record={plan} />
      {plan.status === 'paused' && <StatusBadge status="paused" label={plan.statusLabel ?? ''} phase="paused" />}
      <DueDay day={nextDue} />
      {nextMeter !== undefined && <span>{t.maintenance.dueAtMeter({ next: nextMeter })}</span>}
      {inspection !== undefined && inspection !== null && (
        <RecordLink record={{ ...inspection, kind: 'inspection' }}>{numberOf(inspection)}</RecordLink>
      )}
    </Group>
  );
}
