import { Checkbox } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { RecordRow } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { StandingView } from '@/lib/recordQuery';
import { parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { Ago } from '@/ui/RelativeTime';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { PendingDot } from '@/ui/PendingDot';
import { tick } from '@/records/page/Tasks';
import classes from './work.module.css';

const shownMax = 12;

/** What this person has to do on whatever record, and what their team has to do and nobody has taken. */
export function MyTasks() {
  const t = useText();
  return (
    <>
      <OpenTasks view="mine" title={t.tasks.mine} hint={t.tasks.mineHint} />
      <OpenTasks view="team" free title={t.tasks.team} hint={t.tasks.teamHint} />
    </>
  );
}

interface OpenTasksProps {
  view: StandingView;
  /** only those that nobody has taken */
  free?: boolean;
  title: string;
  hint: string;
}

/** Open tasks with the way to tick them off; nothing where there are none. */
function OpenTasks({ view, free = false, title, hint }: OpenTasksProps) {
  const t = useText();
  const filter = free ? ['status:open', 'assignee:-'] : ['status:open'];
  const request = { view, filter, sort: 'due_on', fields: ['due_on', 'task_for'] };
  const { data } = useQuery(queries.recordPage(['task'], request, 0, shownMax));
  if (data === undefined || data.rows.length === 0) return null;
  return (
    <Section
      title={title}
      hint={hint}
      action={
        <Link to="/tasks" search={{ view }}>
          {t.tickets.work.seeAll(data.total)}
        </Link>
      }
    >
      <ul className={classes.lines} aria-label={title}>
        {data.rows.map((row) => (
          <Line key={row.id} row={row} />
        ))}
      </ul>
    </Section>
  );
}

function Line({ row }: { row: RecordRow }) {
  const t = useText();
  const now = useNow();
  const client = useQueryClient();
  const due = typeof row.values['due_on'] === 'string' ? row.values['due_on'] : null;
  const late = (parseInstant(due)?.getTime() ?? Infinity) < now.getTime();
  const about = row.values['task_for'];
  return (
    <li className={classes.task}>
      <Checkbox
        size="xs"
        checked={false}
        aria-label={t.tasks.done(row.title)}
        onChange={() => void tick(client, { id: row.id, status: 'open' })}
      />
      <RecordLink record={row} className={classes.decisionTitle ?? ''} />
      {row.pending && <PendingDot />}
      {typeof about === 'string' && <About id={about} />}
      <span className={late ? classes.bad : 'muted'}>{due !== null && <Ago at={due} />}</span>
    </li>
  );
}

/** The record that a task belongs to. */
function About({ id }: { id: string }) {
  const { data } = useQuery(queries.basicRecord(id));
  return data === undefined ? null : (
    <RecordLink record={data} className="muted ellipsis">
      {data.number ?? data.provisional} {data.title}
    </RecordLink>
  );
}
