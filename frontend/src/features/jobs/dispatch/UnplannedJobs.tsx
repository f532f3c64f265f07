import { TextInput, UnstyledButton } from '@mantine/core';
import type { DispatchBoard, DispatchJob } from '@/bridge/api.gen';
import { useLanguage, useText } from '@/state/language';
import { numberOf } from '@/records/links';
import { DueDate } from '@/records/list/columns';
import { RestrictionBadge } from '@/records/restriction/RestrictionBadge';
import { PriorityBadge } from '@/ui/badges';
import { PendingDot } from '@/ui/PendingDot';
import { useSiteLabel } from '@/state/siteFocus';
import classes from './dispatch.module.css';
import { jobHandle, type Planner } from './drag';
import { formatDatedSlot, slotOf } from './slots';
import type { SavePlan } from './usePlanning';

interface UnplannedJobsProps {
  board: DispatchBoard;
  text: string;
  setText: (text: string) => void;
  planner: Planner;
  savePlan: SavePlan;
}

/** Lists the tickets and tasks that need a visit. Dropping a visit here removes it from the plan. */
export function UnplannedJobs({ board, text, setText, planner, savePlan }: UnplannedJobsProps) {
  const t = useText();
  const { unplanned, unplannedTotal } = board;
  const plannedJob = planner.drag !== null && planner.drag.heldAt !== null ? planner.drag.job : null;
  return (
    // This is a drop target; a visit's form does the same.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <section
      className={classes.unplanned}
      aria-label={t.dispatch.unplanned}
      data-accepts={plannedJob !== null}
      onDragOver={(event) => {
        if (plannedJob !== null) event.preventDefault();
      }}
      onDrop={(event) => {
        if (plannedJob === null) return;
        event.preventDefault();
        planner.setDrag(null);
        void savePlan(plannedJob, () => null);
      }}
    >
      <div className={classes.caption}>
        <h2>{t.dispatch.unplanned}</h2>
        <span className="muted num">{t.dispatch.unplannedCount({ count: unplannedTotal })}</span>
      </div>
      <TextInput
        size="xs"
        type="search"
        aria-label={t.dispatch.search}
        placeholder={t.dispatch.search}
        value={text}
        onChange={(event) => {
          setText(event.currentTarget.value);
        }}
      />
      <ul className={classes.cards}>
        {unplanned.map((job) => (
          <li key={job.id}>
            <JobCard job={job} planner={planner} />
          </li>
        ))}
        {unplannedTotal === 0 && (
          <li className="muted">{text.trim() === '' ? t.dispatch.allPlanned : t.common.nothingFound}</li>
        )}
        {unplannedTotal > unplanned.length && <li className="muted">{t.dispatch.more({ count: unplanned.length })}</li>}
      </ul>
    </section>
  );
}

/** An unplanned job with what decides where and when it is planned: priority, location, assignee and due time. */
export function JobCard({ job, planner }: { job: DispatchJob; planner: Planner }) {
  const t = useText();
  const language = useLanguage();
  // A job that has a technician and a visit is unplanned only because that visit is over.
  const pastVisit = job.assignee === null ? null : slotOf(job);
  const details = [useSiteLabel()(job.site), job.place, job.assignee?.title].filter(Boolean).join(' · ');
  return (
    <UnstyledButton className={classes.card ?? ''} {...jobHandle(job, planner, () => null)}>
      <span className={classes.cardHead}>
        {job.priority !== '' && <PriorityBadge priority={job.priority} label={job.priorityLabel} bare />}
        <span className="muted num">{numberOf(job)}</span>
        <RestrictionBadge team={job.restrictedTo} short />
        {job.pending && <PendingDot />}
      </span>
      <span dir="auto">{job.title}</span>
      {pastVisit !== null && (
        <span className="muted">{t.dispatch.pastVisit({ time: formatDatedSlot(pastVisit, language) })}</span>
      )}
      <span className={classes.cardFoot}>
        <span className="muted ellipsis">{details}</span>
        {job.due !== null && <DueDate at={job.due} />}
      </span>
    </UnstyledButton>
  );
}
