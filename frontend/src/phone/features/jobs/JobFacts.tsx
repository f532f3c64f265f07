import { IconClockExclamation, IconForms } from '@tabler/icons-react';
import { RestrictionBadge } from '@/records/restriction/RestrictionBadge';
import { formatJobTime, formatVisitProgress, isLate } from '@/records/visits/jobTime';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { PriorityBadge, StatusBadge, ToneBadge } from '@/ui/badges';
import { ConflictBadge } from '../../ui/Conflicts';
import { Inline, UnsentBadge } from '../../ui/layout';
import { isIncomplete, type JobProps } from './job';

/** A job's number, times, status and priority, and the progress of the user's visit. */
export function JobFacts({ job }: JobProps) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const { start, due, status = '', statusLabel = '', statusPhase = '' } = job;
  const hasConflict = [job, ...job.visits].some(({ fields }) => fields.some(({ conflicts }) => conflicts.length > 0));
  return (
    <Inline>
      <span className="muted">{job.number ?? job.provisional}</span>
      <RestrictionBadge team={job.restrictedTo} short />
      {start !== null && <b>{formatJobTime(t, job, now, language)}</b>}
      {due !== null && <span>{formatJobTime(t, { start: null, due }, now, language)}</span>}
      {statusPhase === 'open' && isLate(job, now) && (
        <ToneBadge tone="bad" icon={IconClockExclamation} label={t.visits.late} />
      )}
      <StatusBadge status={status} label={statusLabel} phase={statusPhase} />
      {job.priority && <PriorityBadge priority={job.priority.key} label={job.priority.label} />}
      {job.visit !== null && <b>{formatVisitProgress(t, job.visit, now, language)}</b>}
      {hasConflict && <ConflictBadge />}
      {isIncomplete(job) && <ToneBadge tone="risk" icon={IconForms} label={t.pendingEdits.incompleteTitle} />}
      {job.pending && <UnsentBadge />}
    </Inline>
  );
}
