import { Checkbox } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { RecordRow } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { PendingDot } from '@/ui/PendingDot';
import { toggleTask } from '@/records/page/toggleTask';
import classes from './work.module.css';
import { RestrictionBadge } from '@/records/restriction/RestrictionBadge';
import { openTasksQuery } from './workQueries';

/** Lists the user's open tasks and their team's unassigned tasks, each with a checkbox that completes it. */
export function MyTasks() {
  const t = useText();
  return (
    <>
      <OpenTasks view="mine" title={t.tasks.mine} hint={t.tasks.mineHint} />
      <OpenTasks view="team" title={t.tasks.team} hint={t.tasks.teamHint} />
    </>
  );
}

interface OpenTasksProps {
  view: 'mine' | 'team';
  title: string;
  hint: string;
}

/**
 * Lists the first 12 tasks of a view that have the status "open", by due date, with checkboxes to complete them and a
 * link to the full list. Renders nothing if there are none.
 */
function OpenTasks({ view, title, hint }: OpenTasksProps) {
  const t = useText();
  const { data } = useQuery(openTasksQuery(view));
  if (data === undefined || data.rows.length === 0) return null;
  return (
    <Section
      title={title}
      hint={hint}
      action={
        <Link to="/tasks" search={{ view }}>
          {t.tickets.work.seeAll({ count: data.total })}
        </Link>
      }
    >
      <ul className={classes.lines} aria-label={title}>
        {data.rows.map((row) => (
          <TaskRow key={row.id} row={row} />
        ))}
      </ul>
    </Section>
  );
}

/** One open task with a checkbox that completes it, its parent record and its due time. */
function TaskRow({ row }: { row: RecordRow }) {
  const t = useText();
  const now = useNow();
  const client = useQueryClient();
  const due = typeof row.values['due_on'] === 'string' ? row.values['due_on'] : null;
  const late = (parseInstant(due)?.getTime() ?? Infinity) < now.getTime();
  const parentId = row.values['task_for'];
  return (
    <li className={classes.task}>
      <Checkbox
        size="xs"
        checked={false}
        aria-label={t.tasks.done({ title: row.title })}
        onChange={() => void toggleTask(client, { id: row.id, status: 'open' })}
      />
      <RecordLink record={row} className={classes.decisionTitle ?? ''} />
      <RestrictionBadge team={row.restrictedTo} short />
      {row.pending && <PendingDot />}
      {typeof parentId === 'string' && <ParentLink id={parentId} />}
      <span className={late ? classes.bad : 'muted'}>{due !== null && <RelativeTime at={due} />}</span>
    </li>
  );
}

/** Links to the record that a task belongs to. */
function ParentLink({ id }: { id: string }) {
  const { data } = useQuery(queries.basicRecord(id));
  return data === undefined ? null : (
    <RecordLink record={data} className="muted ellipsis">
      {data.number ?? data.provisional} {data.title}
    </RecordLink>
  );
}
