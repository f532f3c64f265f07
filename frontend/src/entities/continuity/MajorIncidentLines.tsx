import { Button } from '@mantine/core';
import { IconClock } from '@tabler/icons-react';
import { continuityApi } from '@/bridge/continuity';
import type { OpenMajor } from '@/bridge/api.gen';
import { formatClockTime, formatDate, formatDurationMinutes } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { mayCreate, useKind } from '@/records/kinds';
import { numberOf, RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import classes from '@/ui/area.module.css';
import { useCreateAndOpen } from './useCreateAndOpen';

/** Shows when a major incident's next status update or review is due, if either is. */
export function MajorIncidentDue({ incident: { updateDue, reviewDue, noUpdates } }: { incident: OpenMajor }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const due = new Date(updateDue ?? reviewDue ?? now);
  const minutesOverdue = minutesPast(due, now);
  const tone = minutesOverdue >= 0 ? 'bad' : 'idle';
  if (reviewDue !== undefined)
    return (
      <ToneBadge tone={tone} icon={IconClock} label={t.majorIncidents.reviewDue({ date: formatDate(due, language) })} />
    );
  if (updateDue === undefined) return null;
  if (noUpdates === true) return <ToneBadge tone="bad" icon={IconClock} label={t.majorIncidents.firstUpdateDue} />;
  return (
    <ToneBadge
      tone={tone}
      icon={IconClock}
      label={
        minutesOverdue > 0
          ? t.majorIncidents.overdue({ duration: formatDurationMinutes(t, minutesOverdue) })
          : minutesOverdue === 0
            ? t.majorIncidents.dueNow
            : t.majorIncidents.updateDue({ time: formatClockTime(due, now, language) })
      }
    />
  );
}

/** Returns the minutes since a due time. It rounds because the UI's clock lags by up to 20 seconds. */
export const minutesPast = (due: Date, now: Date): number => Math.round((now.getTime() - due.getTime()) / 60_000);

/** Renders a list item for each major incident, with its status and when its next update or review is due. */
export function MajorIncidentLines({ majors }: { majors: readonly OpenMajor[] }) {
  const t = useText();
  return majors.map((openMajor) => (
    <li key={openMajor.major.id}>
      <span className="num muted">{numberOf(openMajor.major)}</span>
      <RecordLink record={openMajor.major} className={classes.wide ?? ''} />
      {openMajor.reviewDue === undefined && <span className="muted">{t.term(openMajor.major.statusLabel ?? '')}</span>}
      <MajorIncidentDue incident={openMajor} />
    </li>
  ));
}

/** A button that proposes an incident as a major incident and opens the result. Hidden without permission. */
export function ProposeMajorIncidentButton({ incident }: { incident: string }) {
  const t = useText();
  const propose = useCreateAndOpen(() => continuityApi.proposeMajor(incident));
  if (!mayCreate(useKind('major_incident'))) return null;
  return (
    <Button
      size="compact-sm"
      variant="default"
      onClick={() => {
        propose();
      }}
    >
      {t.majorIncidents.propose}
    </Button>
  );
}
