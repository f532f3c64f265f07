import { IconGitMerge } from '@tabler/icons-react';
import { Link, useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { Row } from '@/bridge/api.gen';
import { usePageAnswer } from '@/entities/connection/usePageAnswer';
import { dueSoonMs, formatDateTime, formatDeadline, parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { numberOf } from '@/records/links';
import { PriorityBadge, StatusBadge } from '@/ui/badges';
import { PendingDot } from '@/ui/PendingDot';
import { UnreadDot } from '@/records/unread/UnreadDot';
import classes from './TicketLines.module.css';
import { RestrictionBadge } from '@/records/restriction/RestrictionBadge';
import { useLikelyScreen } from '@/state/expectedScreen';

/**
 * A compact list of ticket links with priority, number, title, status and due date. It navigates to a ticket itself;
 * `onOpen` only notifies the caller. With `keyboard`, j and k move a cursor and Enter opens the ticket under it.
 */
export function TicketLines({
  rows,
  label,
  onOpen,
  keyboard = false,
}: {
  rows: readonly Row[];
  label: string;
  onOpen: () => void;
  keyboard?: boolean;
}) {
  const t = useText();
  const [cursor, setCursor] = useState(-1);
  const navigate = useNavigate();
  const chosen = rows[cursor];
  useLikelyScreen(chosen === undefined ? undefined : `/tickets/${chosen.id}`);
  const move = (by: number) => {
    setCursor((current) => Math.max(0, Math.min(rows.length - 1, current + by)));
  };
  useShortcuts(
    keyboard
      ? [
          {
            keys: 'j',
            label: t.shortcuts.next,
            group: 'list',
            run: () => {
              move(1);
            },
          },
          {
            keys: 'k',
            label: t.shortcuts.previous,
            group: 'list',
            run: () => {
              move(-1);
            },
          },
          {
            keys: 'Enter',
            label: t.shortcuts.openRow,
            group: 'list',
            run: () => {
              if (chosen === undefined) return;
              onOpen();
              void navigate({ to: '/tickets/$id', params: { id: chosen.id } });
            },
          },
        ]
      : [],
  );
  return (
    <ul className={classes.lines} aria-label={label}>
      {rows.map((row, i) => (
        <li key={row.id}>
          <TicketLine row={row} active={i === cursor} onOpen={onOpen} />
        </li>
      ))}
    </ul>
  );
}

/**
 * One ticket as a link with its priority, number, title, status, due time and markers for unsynced edits and conflicts. The due time is
 * highlighted once it is less than four hours away or has passed. An unassigned incident also says who has answered its page.
 */
function TicketLine({ row, active, onOpen }: { row: Row; active: boolean; onOpen: () => void }) {
  const t = useText();
  const now = useNow();
  const language = useLanguage();
  const answer = usePageAnswer(row.id, row.kind === 'incident' && row.assignee === null);
  const due = parseInstant(row.due);
  const left = due === null ? null : due.getTime() - now.getTime();
  const tone = left === null ? 'faint' : left < 0 ? classes.bad : left < dueSoonMs ? classes.risk : 'muted';
  return (
    <Link
      to="/tickets/$id"
      params={{ id: row.id }}
      className={classes.line ?? ''}
      data-cursor={active}
      onClick={onOpen}
    >
      <span>
        {row.priority === null || row.priority === '' ? null : (
          <PriorityBadge priority={row.priority} label={row.priorityLabel ?? row.priority} bare />
        )}
      </span>
      <span className={`num ${row.number === null ? 'muted' : ''}`}>{numberOf(row)}</span>
      <span className={classes.title}>
        <UnreadDot id={row.id} />
        <span dir="auto">{row.title === '' ? t.ticket.noTitle : row.title}</span>
        {answer !== undefined && (
          <span className="muted ellipsis">
            {(answer.major === undefined ? t.alertLog.acknowledgedBy : t.alertLog.ledByShort)({
              person: answer.person.title,
            })}
          </span>
        )}
        <RestrictionBadge team={row.restrictedTo} short />
        {row.pending && <PendingDot />}
        {row.conflicts > 0 && (
          <IconGitMerge
            size={15}
            stroke={1.5}
            className={classes.risk ?? ''}
            aria-label={t.tickets.rowConflicts({ count: row.conflicts })}
          />
        )}
      </span>
      <span className="ellipsis">
        {row.status === undefined ? null : (
          <StatusBadge status={row.status} label={row.statusLabel ?? row.status} phase={row.statusPhase ?? ''} />
        )}
      </span>
      <span className={`${classes.right ?? ''} ${tone ?? ''}`}>
        {due === null ? (
          t.common.unset
        ) : (
          <time dateTime={due.toISOString()} title={formatDateTime(due, language)}>
            {formatDeadline(t, due, now, language)}
          </time>
        )}
      </span>
    </Link>
  );
}
