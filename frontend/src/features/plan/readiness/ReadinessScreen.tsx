import { Button, Group } from '@mantine/core';
import { IconPlugConnectedX } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { post } from '@/bridge/http';
import { ContinuityPage } from '@/entities/continuity/ContinuityNav';
import type { ScreenProps } from '@/records/feature';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { ToneBadge } from '@/ui/badges';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import { ReadinessBadge } from './badges';
import { readinessQuery } from './query';
import { ChannelTable, ConnectionTable, DeviceTable, GapTable } from './tables';

/** Shows what keeps a plan's responders from being ready for an outage, and the measurements behind that. */
export function ReadinessScreen({ params }: ScreenProps) {
  const t = useText().outageReadiness;
  const id = params['id'] ?? '';
  const client = useQueryClient();
  const options = readinessQuery(id);
  const query = useQuery(options);
  const check = useAction(() => post('/plans/{id}/readiness/check', { path: { id } }), {
    onSuccess: (readiness) => client.setQueryData(options.queryKey, readiness),
  });
  const actions = (
    <>
      <Button variant="default" component={Link} to={`/continuity/plans/${id}`}>
        {t.openPlan}
      </Button>
      <Button onClick={check.run}>{t.checkNow}</Button>
    </>
  );
  const title = query.data === undefined ? t.title : t.titleOf({ plan: query.data.plan.title });
  return (
    <ContinuityPage title={title} actions={actions}>
      <Loaded query={query}>
        {(readiness) => (
          <>
            <Group gap="sm" mb="md">
              <output>
                <ReadinessBadge readiness={readiness} />
              </output>
              {readiness.oldest !== undefined && (
                <span className="muted">
                  {t.oldest} <RelativeTime at={readiness.oldest} timed />
                </span>
              )}
              {readiness.offline && <ToneBadge tone="risk" icon={IconPlugConnectedX} label={t.offline} wrap />}
            </Group>
            <GapTable gaps={readiness.gaps} />
            <DeviceTable responders={readiness.responders} />
            <ConnectionTable responders={readiness.responders} />
            <ChannelTable channels={readiness.channels} />
          </>
        )}
      </Loaded>
    </ContinuityPage>
  );
}
