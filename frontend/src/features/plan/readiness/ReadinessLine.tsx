import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { SectionProps } from '@/records/feature';
import { useText } from '@/state/language';
import { ReadinessBadge } from './badges';
import { readinessQuery } from './query';

/** Leads from a plan to its outage readiness, and says whether it is ready. */
export function ReadinessLine({ record }: SectionProps) {
  const t = useText();
  const { data } = useQuery(readinessQuery(record.id));
  return (
    <Group gap="xs">
      <Button size="compact-sm" variant="default" component={Link} to={`/continuity/plans/${record.id}/readiness`}>
        {t.outageReadiness.title}
      </Button>
      {data !== undefined && <ReadinessBadge readiness={data} />}
    </Group>
  );
}
