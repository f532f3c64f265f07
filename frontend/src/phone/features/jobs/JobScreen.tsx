import { Button } from '@mantine/core';
import { Link, useParams } from 'wouter';
import { isVisitInProgress } from '@/records/visits/steps';
import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { enqueue } from '../../outbox';
import { Conflicts } from '../../ui/Conflicts';
import { Buttons, Notice, RenderedText, Section } from '../../ui/layout';
import { NotOnPhone, Screen } from '../../ui/Screen';
import { Assets, ScanScreen } from './Assets';
import { Contact } from './Contact';
import { Conversation } from './Conversation';
import { DoubleWork } from './DoubleWork';
import { EditableText } from './EditableText';
import { Incomplete } from './Incomplete';
import { currentVisit, type JobProps, subjectOf } from './job';
import { JobFacts } from './JobFacts';
import classes from './jobs.module.css';
import { Parts } from './Parts';
import { Photos } from './Photos';
import { Signatures } from './Signatures';
import { SignScreen } from './SignScreen';
import { StatusScreen } from './StatusScreen';
import { TimeEntries } from './TimeEntries';
import { useJob } from './useJobs';
import { VisitSteps } from './VisitSteps';
import { VisitTimes } from './VisitTimes';

/** Shows a ticket or task in three tabs, or one of the screens below it. */
export function JobScreen() {
  const t = useText();
  const { id, view } = useParams();
  const job = useJob(id ?? '');
  const isOwn = useDataset('jobs')?.jobs.some((own) => own.id === id) === true;
  if (job === undefined) return <NotOnPhone />;
  if (view === 'scan') return <ScanScreen job={job} />;
  if (view === 'sign') return <SignScreen job={job} />;
  if (view === 'status') return <StatusScreen job={job} />;
  const path = `/jobs/${job.id}`;
  const isVisitOver = job.visit !== null && !isVisitInProgress(job.visit);
  const details = { href: path, label: t.common.details, Content: Details };
  const tabs = [
    details,
    { href: `${path}/visit`, label: t.phoneJobs.visit, Content: Visit },
    { href: `${path}/conversation`, label: t.ticket.conversation, Content: Conversation },
  ];
  const open = tabs.find(({ href }) => href === `${path}/${view ?? ''}`) ?? details;
  return (
    <Screen title={job.title} back={isOwn ? '/' : `/sites/${job.site ?? ''}`}>
      <JobFacts job={job} />
      {!job.assigned && (isOwn ? <Notice tone="risk">{t.phoneJobs.reassigned}</Notice> : <Take job={job} />)}
      {job.statusPhase === 'paused' && job.holdReason !== undefined && (
        <Notice tone="risk">
          {t.term('Hold reason')}: {job.holdReason}
        </Notice>
      )}
      {[job, ...job.visits].map((record) => (
        <Conflicts key={record.id} fields={record.fields} />
      ))}
      <DoubleWork job={job.id} />
      <Incomplete job={job} />
      <Buttons>
        {!isVisitOver && <VisitSteps job={job} />}
        <Button
          variant={isVisitOver ? 'filled' : 'default'}
          fullWidth={isVisitOver}
          component={Link}
          href={`${path}/status`}
        >
          {t.ticket.changeStatus}
        </Button>
        {isVisitOver && <VisitSteps job={job} />}
      </Buttons>
      <nav className={classes.tabs} aria-label={t.phoneJobs.sections}>
        {tabs.map((tab) => (
          <Link key={tab.href} href={tab.href} replace aria-current={tab === open ? 'page' : undefined}>
            {tab.label}
          </Link>
        ))}
      </nav>
      <open.Content job={job} />
    </Screen>
  );
}

/** Says who has a site's ticket, and offers to take it. */
function Take({ job }: JobProps) {
  const t = useText();
  const { assignee } = job;
  const take = () => {
    if (assignee !== undefined && !confirm(t.phoneSites.takeFrom({ name: assignee.title }))) return;
    void enqueue('take', {
      record: job.id,
      input: assignee === undefined ? {} : { from: assignee.id },
      label: (t) => t.phoneSites.take,
      subject: subjectOf(job),
    });
  };
  return (
    <>
      <p>{assignee === undefined ? t.phoneSites.unassigned : t.phoneSites.assignedTo({ name: assignee.title })}</p>
      <Button onClick={take}>{t.phoneSites.take}</Button>
    </>
  );
}

function Details({ job }: JobProps) {
  const t = useText();
  return (
    <>
      {job.descriptionHtml !== '' && (
        <Section title={t.ticket.description}>
          <RenderedText html={job.descriptionHtml} />
        </Section>
      )}
      {job.about && (
        <Section title={subjectOf(job.about)}>
          <RenderedText html={job.aboutHtml ?? ''} />
        </Section>
      )}
      <Contact job={job} />
      <Assets job={job} />
      {job.files.length > 0 && <Photos job={job} />}
    </>
  );
}

function Visit({ job }: JobProps) {
  const t = useText();
  const visit = currentVisit(job);
  return (
    <>
      <VisitTimes job={job} />
      {visit === undefined ? (
        <p>{t.visits.beginFirst}</p>
      ) : (
        <>
          <Section title={t.visits.done}>
            <EditableText
              key={visit.id}
              job={job}
              record={visit}
              field="work_done"
              label={(t) => t.visits.done}
              editLabel={t.visits.writeDone}
              isLong
            />
          </Section>
          <Parts job={job} visit={visit} />
        </>
      )}
      <Photos job={job} />
      {job.visits.length > 0 && <Signatures job={job} />}
      <TimeEntries job={job} />
    </>
  );
}
