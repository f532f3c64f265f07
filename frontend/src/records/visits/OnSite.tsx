import { Button } from '@mantine/core';
import { IconRoute } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { RecordView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { Section } from '@/ui/page';
import { formatMinutes, nextStep } from './steps';
import { useVisitStep } from './useVisit';

/**
 * Summarises a record's on-site visits and links to its job page. It renders nothing until there is a visit, but the key v always saves the
 * next step of the user's visit.
 */
export function OnSite({ record }: { record: RecordView }) {
  const t = useText();
  const { data } = useQuery(queries.visits(record.id));
  const mine = data?.job.visit ?? null;
  const recordStep = useVisitStep(record, mine);
  useShortcuts([{ keys: 'v', label: t.visits.step, group: 'ticket', run: () => void recordStep(nextStep(mine)) }]);
  if (data === undefined || data.visits.length === 0) return null;
  const sums = [
    [t.visits.travel, formatMinutes(t, data.travel)],
    [t.visits.work, formatMinutes(t, data.work)],
  ].flatMap(([name = '', sum = '']) => (sum === '' ? [] : [`${name} ${sum}`]));
  return (
    <Section
      title={t.visits.onSiteTitle}
      hint={[...new Set(data.visits.map((visit) => visit.technician?.title ?? ''))].filter(Boolean).join(', ')}
      action={
        <Button
          component={Link}
          to={`/jobs/${record.id}`}
          variant="default"
          size="compact-sm"
          leftSection={<IconRoute size={14} stroke={1.5} aria-hidden />}
        >
          {t.visits.openJob}
        </Button>
      }
    >
      <p className="muted">{[...sums, ...data.parts].join(' · ')}</p>
    </Section>
  );
}
