import { Button } from '@mantine/core';
import { IconCoffee } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { JobView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { numberOf } from '@/records/links';
import { ListButton } from '@/records/page/ListButton';
import { Page, Section } from '@/ui/page';
import { PendingDot } from '@/ui/PendingDot';
import { Empty, Loaded } from '@/ui/states';
import classes from './jobs.module.css';
import { ContactActions } from './ContactActions';
import { formatLocation } from '@/records/visits/location';
import { isLate, formatVisitProgress, formatJobTime } from '@/records/visits/jobTime';

/** Lists a technician's jobs for today, followed by their other jobs, laid out for a small touch screen. */
export function DayScreen() {
  const t = useText();
  const query = useQuery(queries.jobs());
  return (
    <Page
      title={t.visits.today}
      count={query.data?.today.length}
      narrow
      actions={
        <>
          <ListButton kind="inspection" />
          <Button component={Link} to="/visits" variant="subtle" color="gray">
            {t.visits.sheet}
          </Button>
        </>
      }
    >
      <Loaded query={query}>
        {({ today, others }) => (
          <>
            {today.length === 0 ? (
              <Empty icon={IconCoffee} title={t.visits.nothing} hint={t.visits.nothingHint} />
            ) : (
              <JobList jobs={today} label={t.visits.today} />
            )}
            {others.length > 0 && (
              <Section title={t.visits.others} hint={others.length}>
                <JobList jobs={others} label={t.visits.others} />
              </Section>
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}

/** A labelled list of jobs in the given order. */
function JobList({ jobs, label }: { jobs: readonly JobView[]; label: string }) {
  return (
    <ol className={classes.jobs} aria-label={label}>
      {jobs.map((job) => (
        <JobRow key={job.id} job={job} />
      ))}
    </ol>
  );
}

/** Links to a job, showing its time, location and visit progress, with buttons to call the contact and open a map. */
function JobRow({ job }: { job: JobView }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const progress = formatVisitProgress(t, job.visit, now, language);
  return (
    <li className={classes.job} data-running={progress !== '' && job.visit?.left === null}>
      <Link to={`/jobs/${job.id}`} className={classes.open ?? ''}>
        <span className={`${classes.when ?? ''} ${isLate(job, now) ? (classes.late ?? '') : ''}`}>
          {formatJobTime(t, job, now, language)}
          {isLate(job, now) && ` · ${t.visits.late}`}
        </span>
        <span className={classes.title}>
          {job.title}
          {job.pending && <PendingDot />}
        </span>
        <span className="muted">{[formatLocation(job), job.contact?.name].filter(Boolean).join(' · ')}</span>
        <span className="faint num">
          {job.about === undefined ? numberOf(job) : `${numberOf(job.about)} ${job.about.title}`}
        </span>
        {progress !== '' && <span className={classes.stands}>{progress}</span>}
      </Link>
      <span className={classes.signs}>
        <ContactActions job={job} short />
      </span>
    </li>
  );
}
