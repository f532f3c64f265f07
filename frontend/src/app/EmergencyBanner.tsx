import { IconUrgent } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useLocation } from '@tanstack/react-router';
import { useEffect, useRef } from 'react';
import { continuityQueries } from '@/bridge/continuity';
import { notify } from '@/bridge/window';
import { minutesText } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { MajorDue, minutesPast } from '@/entities/continuity/MajorIncidentLines';
import { RecordLink } from '@/records/links';
import classes from './frame.module.css';

/** Whoever owes an update is told again after so many minutes. */
const nagMinutes = 5;
const linesMax = 3;

/** Says on every screen that a plan runs, which step is this person's, and that people wait for their update. */
export function EmergencyBanner() {
  const t = useText();
  const now = useNow();
  const here = useLocation({ select: (location) => location.pathname });
  const { events = [], majors = [] } = useQuery(continuityQueries.active()).data ?? {};
  const owed = majors.flatMap((one) => {
    const over = one.yours && one.updateDue !== undefined ? minutesPast(new Date(one.updateDue), now) : -1;
    return over >= 0 ? [{ ...one, over: over - (over % nagMinutes) }] : [];
  });
  const told = useRef(new Set<string>());
  useEffect(() => {
    const tell = (key: string, title: string, body: string) => {
      if (!told.current.has(key + body)) notify(key + body, title, body);
      told.current.add(key + body);
    };
    for (const { major, updateDue = '', over } of owed)
      tell(updateDue, major.title, t.majors.overdue(minutesText(over)));
    for (const { event, yours } of events)
      for (const step of yours) tell(event.id, event.title, t.continuity.yourStep(step));
  });
  const lines = [
    ...owed.map((one) => ({ record: one.major, what: t.majors.one, more: <MajorDue of={one} /> })),
    ...events
      .filter(({ real, yours }) => real || yours.length > 0)
      .sort((a, b) => Number(b.real) - Number(a.real))
      .map(({ event, real, yours }) => ({
        record: event,
        what: real ? t.continuity.real : t.continuity.exercise,
        more: yours[0] !== undefined && t.continuity.yourStep(yours[0]),
      })),
  ];
  return lines
    .filter(({ record }) => !here.endsWith(record.id))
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
