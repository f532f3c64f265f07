import { Button } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import type { DrillParticipant, DrillView, EventView } from '@/bridge/api.gen';
import { continuityFiles } from '@/bridge/continuity';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { numberOf } from '@/records/links';
import { savePdf } from '@/records/pdf/savePdf';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { Table } from '@/ui/Table';

/** Shows how long an exercise's drill runs or why it has ended, and whose laptops have taken part. */
export function DrillSection({ drill, event }: { drill: DrillView; event: EventView }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const time = (at: string | undefined) => (at === undefined ? '' : formatClockTime(new Date(at), now, language));
  const offlineCells = ({ from, until, reached }: DrillParticipant) =>
    from === undefined ? ['–', '–'] : [`${time(from)} – ${time(until)}`, reached ? t.drill.yes : t.drill.no];
  const awaitsConfirmation = drill.ended !== undefined && event.ended === undefined;
  const saveReport = () =>
    void savePdf(t, `${numberOf(drill.event)} ${drill.event.title}`, continuityFiles.report(drill.event.id, language));
  const { person, laptop, period, reached, steps } = t.drill.columns;
  return (
    <Section
      title={t.drill.title}
      action={
        awaitsConfirmation && (
          <Button size="compact-sm" variant="default" onClick={saveReport}>
            {t.plans.report}
          </Button>
        )
      }
    >
      <p>
        {drill.ended === undefined
          ? t.drill.runsUntil({ time: time(drill.until) })
          : t.drill.endedAt({ time: time(drill.ended), reason: drill.reason ?? '' })}{' '}
        {awaitsConfirmation && t.drill.confirmHint}
      </p>
      {drill.finding !== undefined && (
        <p>
          <ToneBadge tone="bad" icon={IconAlertTriangle} label={drill.finding} wrap />
        </p>
      )}
      <Table
        scrollable
        label={t.drill.title}
        columns={[person, laptop, period, reached, steps, t.fields.status].map((label) => ({ label }))}
        rows={drill.participants.map((part, i) => ({
          key: String(i),
          cells: [part.person, part.laptop || '–', ...offlineCells(part), part.steps, part.status],
        }))}
      />
    </Section>
  );
}
