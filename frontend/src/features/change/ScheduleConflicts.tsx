import { Button } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { formatDateOrTime } from '@/lib/time';
import { mutationsFor, rawText } from '@/state/mutations';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { ConflictLine } from './ConflictLine';
import classes from './change.module.css';

/** Lists the schedule conflicts of a planned change and offers to move it to the next conflict-free time. */
export function ScheduleConflicts({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const { data } = useQuery(queries.scheduleConflicts(record.id));
  if (data === undefined || data.clashes.length === 0) return null;
  const { clashes, free } = data;
  const field = (name: string) => record.fields.find((candidate) => candidate.name === name);
  const [start, end] = [field('start'), field('end')];
  const moveToFreeSlot = async () => {
    if (free === null || start === undefined || end === undefined) return;
    const durationMs = Date.parse(rawText(end.value)) - Date.parse(rawText(start.value));
    const until = new Date(Date.parse(free) + durationMs).toISOString();
    await edits.save('edit', [...mutationsFor(start, start, free), ...mutationsFor(end, end, until)]);
  };
  return (
    <section className={classes.clashes} aria-label={t.changes.conflicts}>
      <h2>
        <IconAlertTriangle size={16} stroke={1.5} /> {t.changes.conflicts}
      </h2>
      <ul>
        {clashes.map((conflict, i) => (
          <li key={i}>
            <ConflictLine conflict={conflict} />
          </li>
        ))}
      </ul>
      {free !== null && (
        <p>
          {t.changes.nextFreeSlot({ time: formatDateOrTime(new Date(free), language) })}{' '}
          {start?.readOnly !== true && (
            <Button size="compact-xs" variant="light" onClick={() => void moveToFreeSlot()}>
              {t.changes.moveToFreeSlot}
            </Button>
          )}
        </p>
      )}
    </section>
  );
}
