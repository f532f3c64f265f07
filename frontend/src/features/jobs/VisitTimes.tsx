import { Alert } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconAlertTriangle, IconPencil } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { JobVisits, VisitView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { formatClockTime, parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useRecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { Property } from '@/records/fields/Property';
import { Section } from '@/ui/page';
import { PendingDot } from '@/ui/PendingDot';
import { formatMinutes } from '@/records/visits/steps';
import { IconButton } from '@/ui/buttons';
import classes from './jobs.module.css';

/** Lists each visit's times, with total travel and work time. The pencil button opens a form to correct them. */
export function VisitTimes({ visits }: { visits: JobVisits }) {
  const t = useText();
  const sums = [[t.visits.travel, visits.travel] as const, [t.visits.work, visits.work] as const].flatMap(
    ([name, minutes]) => (minutes === 0 ? [] : [`${name} ${formatMinutes(t, minutes)}`]),
  );
  return (
    <Section title={t.visits.times} hint={sums.join(' · ')}>
      {visits.visits.length === 0 ? (
        <p className="faint">{t.visits.noTimes}</p>
      ) : (
        <ul className={classes.times} aria-label={t.visits.times}>
          {visits.visits.map((visit) => (
            <VisitRow key={visit.id} visit={visit} />
          ))}
        </ul>
      )}
    </Section>
  );
}

/** Shows one visit's technician and times, warns if the times are out of order, and expands to correct them. */
function VisitRow({ visit }: { visit: VisitView }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const [open, { toggle }] = useDisclosure();
  const formatTime = (at: string | null) => {
    const instant = parseInstant(at);
    return instant === null ? '–' : formatClockTime(instant, now, language);
  };
  const technicianName = visit.technician?.title ?? '';
  return (
    <li>
      <div className={classes.line}>
        <span className={classes.who}>
          <b>{technicianName}</b>
          {visit.pending && <PendingDot />}
        </span>
        <span className="num">
          {[visit.setOff, visit.arrived, visit.left]
            .filter((at, i) => i > 0 || at !== null)
            .map(formatTime)
            .join(' → ')}
        </span>
        <IconButton
          size={44}
          aria-label={t.visits.correct({ name: technicianName })}
          aria-expanded={open}
          onClick={toggle}
        >
          <IconPencil size={18} stroke={1.5} />
        </IconButton>
      </div>
      {visit.misordered === true && (
        <Alert variant="light" color="yellow" icon={<IconAlertTriangle size={18} stroke={1.5} />}>
          {t.visits.misordered}
        </Alert>
      )}
      {open && <CorrectionFields id={visit.id} />}
    </li>
  );
}

const correctableFields = ['set_off_at', 'arrived_at', 'left_at', 'technician'];

/** Inline editors for a visit's times and technician. */
function CorrectionFields({ id }: { id: string }) {
  const { data } = useQuery(queries.detail(id));
  const edits = useRecordEdits(id);
  return data?.fields
    .filter((field) => correctableFields.includes(field.name))
    .map((field) => <Property key={field.name} recordId={id} kind={data.kind} field={field} edits={edits} />);
}
