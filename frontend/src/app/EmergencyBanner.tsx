import { IconUrgent } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useLocation } from '@tanstack/react-router';
import { useEffect, useRef } from 'react';
import { continuityQueries } from '@/bridge/continuity';
import { notify } from '@/bridge/window';
import { formatDurationMinutes } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { MajorIncidentDue, minutesPast } from '@/entities/continuity/MajorIncidentLines';
import { RecordLink } from '@/records/links';
import classes from './frame.module.css';

/** The interval at which a user is reminded of an overdue status update. */
const reminderMinutes = 5;
const linesMax = 3;

/**
 * Shows up to three banners: the user's overdue major incident updates, then activated continuity plans, and exercises
 * in which the user has a step. A record's banner is hidden on its own page. The user's steps and overdue updates also
 * raise system notifications.
 */
export function EmergencyBanner() {
  const t = useText();
  const now = useNow();
  const pathname = useLocation({ select: (location) => location.pathname });
  const { events = [], majors = [] } = useQuery(continuityQueries.active()).data ?? {};
  const overdueUpdates = majors.flatMap((openMajor) => {
    const over =
      openMajor.yours && openMajor.updateDue !== undefined ? minutesPast(new Date(openMajor.updateDue), now) : -1;
    return over >= 0 ? [{ ...openMajor, over: over - (over % reminderMinutes) }] : [];
  });
  const notified = useRef(new Set<string>());
  useEffect(() => {
    const notifyOnce = (key: string, record: { title: string; number?: string }, body: string) => {
      if (!notified.current.has(key + body)) notify(key + body, record.title, body, record.number);
      notified.current.add(key + body);
    };
    for (const { major, updateDue = '', over } of overdueUpdates) {
      const { overdue, dueNow } = t.majorIncidents;
      notifyOnce(updateDue, major, over > 0 ? overdue({ duration: formatDurationMinutes(t, over) }) : dueNow);
    }
    for (const { event, real, yours } of events) {
      const title = real ? event.title : t.drill.marked({ title: event.title });
      for (const step of yours) notifyOnce(event.id, { ...event, title }, t.continuity.yourStep({ titles: step }));
    }
  });
  const lines = [
    ...overdueUpdates.map((openMajor) => ({
      record: openMajor.major,
      what: t.majorIncidents.one,
      more: <MajorIncidentDue incident={openMajor} />,
    })),
    ...events
      .filter(({ real, yours }) => real || yours.length > 0)
      .sort((a, b) => Number(b.real) - Number(a.real))
      .map(({ event, real, yours }) => ({
        record: event,
        what: real ? t.continuity.real : t.continuity.exercise,
        more: yours[0] !== undefined && t.continuity.yourStep({ titles: yours[0] }),
      })),
  ];
  return lines
    .filter(({ record }) => !pathname.endsWith(record.id))
    .slice(0, linesMax)
    .map(({ record, what, more }) => (
      <section
        key={record.id}
        className={classes.outage}
        data-real={what !== t.continuity.exercise}
        aria-label={`${what}: ${record.title}`}
      >
        <IconUrgent size={16} stroke={1.5} aria-hidden />
        <RecordLink record={record}>
          {what}: {record.title}
        </RecordLink>
        <span>{more}</span>
      </section>
    ));
}
