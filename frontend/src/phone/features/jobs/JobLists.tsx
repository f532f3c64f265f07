import { useDeferredValue } from 'react';
import type { PhoneJob } from '@/bridge/api.gen';
import { dayOf } from '@/lib/days';
import { formatLocation } from '@/records/visits/location';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Row, Rows, Section } from '../../ui/layout';
import { DoubleWork } from './DoubleWork';
import { NextInspections } from './InspectionLists';
import { listOf } from './job';
import { JobFacts } from './JobFacts';
import { useJobs } from './useJobs';

/** Lists today's jobs, the user's other tickets and tasks, and those that were finished last. */
export function JobLists() {
  const t = useText();
  const day = dayOf(useNow());
  const jobs = useJobs();
  const data = useDataset('jobs');
  if (data === undefined) return null;
  const lists = jobs.map((job) => listOf(job, day));
  const jobsIn = (list: ReturnType<typeof listOf>) => jobs.filter((_, index) => lists[index] === list);
  const [today, others, finished] = [jobsIn('today'), jobsIn('others'), jobsIn('finished')];
  return (
    <>
      <DoubleWork />
      <Section title={t.visits.today}>
        {today.length === 0 ? <p>{t.visits.nothing}</p> : <JobRows jobs={today} />}
      </Section>
      {others.length > 0 && (
        <Section title={t.visits.others}>
          <JobRows jobs={others} />
        </Section>
      )}
      {data.omitted > 0 && <p>{t.phoneJobs.omitted({ count: data.omitted })}</p>}
      <NextInspections />
      {finished.length > 0 && (
        <Section title={t.phoneJobs.recentlyFinished}>
          <JobRows jobs={finished} />
        </Section>
      )}
    </>
  );
}

const rowsPerScreen = 6;

/** Paints the first rows before it renders the others, because a long list would delay the start of the app. */
function JobRows({ jobs }: { jobs: readonly PhoneJob[] }) {
  const shown = useDeferredValue(Infinity, rowsPerScreen);
  return (
    <Rows>
      {jobs.slice(0, shown).map((job) => (
        <Row key={job.id} href={`/jobs/${job.id}`} title={job.title}>
          <span>{[job.contact?.name, formatLocation(job)].filter(Boolean).join(' · ')}</span>
          <JobFacts job={job} />
        </Row>
      ))}
    </Rows>
  );
}
