import { Button } from '@mantine/core';
import { IconPrinter } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { api } from '@/bridge/api';
import type { RecordView, SiteHome } from '@/bridge/api.gen';
import { phoneLink } from '@/lib/phoneNumbers';
import { formatDateTime } from '@/lib/time';
import { siteZone } from '@/lib/zone';
import { LongText } from '@/records/fields/LongText';
import { RecordLink } from '@/records/links';
import { DueDate } from '@/records/list/columns';
import { fieldNamed, RecordPage } from '@/records/page/RecordPage';
import { savePdf } from '@/records/pdf/savePdf';
import type { RecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { Section } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { SiteClosing } from './SiteClosing';
import { LastSync, SiteOutages, TicketCount, ticketViews } from './SiteFacts';
import { SiteHolidays } from './SiteHolidays';
import { SiteLocations } from './SiteLocations';
import { siteQueries } from './siteQueries';
import classes from './sites.module.css';

const properties = ['code', 'default_team', 'local_contacts', 'address', 'zone', 'hours', 'language'];

/** A branch's home: its state and open work, how to get in, and what it has. */
export function SitePage({ record }: { record: RecordView }) {
  const t = useText();
  const query = useQuery(siteQueries.home(record.id));
  return (
    <RecordPage record={record} back={{ to: '/sites' }} sideTitle={t.people.properties} properties={properties}>
      {(edits) => (
        <>
          <Loaded query={query}>{(home) => <Home record={record} home={home} edits={edits} />}</Loaded>
          <SiteClosing site={record} />
        </>
      )}
    </RecordPage>
  );
}

function Home({ record, home, edits }: { record: RecordView; home: SiteHome; edits: RecordEdits }) {
  const t = useText();
  const language = useLanguage();
  const [notes, region] = ['access_notes', 'holiday_region'].map((name) => fieldNamed(record, name));
  return (
    <>
      <Summary home={home} />
      {!home.state.synced && <p className="muted">{t.sites.notSynced}</p>}
      <Lines title={t.sites.maintenance} items={home.maintenance}>
        {(outage) => <RecordLink record={outage} />}
      </Lines>
      <Lines title={t.sites.tickets} items={home.tickets}>
        {(job) => (
          <>
            <RecordLink record={job} />
            <span className="muted">{job.assignee?.title ?? t.tickets.unassigned}</span>
            {job.due !== null && <DueDate at={job.due} />}
          </>
        )}
      </Lines>
      <Lines title={t.sites.visits} items={home.visits}>
        {(job) => (
          <>
            <RecordLink record={job} />
            <span className="muted">{job.assignee?.title}</span>
            <span>{job.start !== null && formatDateTime(new Date(job.start), language)}</span>
          </>
        )}
      </Lines>
      <Lines title={t.term('Local contacts')} items={home.contacts}>
        {({ person = '', name, phone = '', email = '' }) => (
          <>
            <RecordLink record={{ id: person, kind: 'person', title: name }} />
            {phone !== '' && <a href={phoneLink(phone)}>{phone}</a>}
            <span className="muted">{email}</span>
          </>
        )}
      </Lines>
      {notes !== undefined && (
        <LongText recordId={record.id} field={notes} edits={edits} placeholder={t.sites.noAccessNotes} />
      )}
      <Lines title={t.sites.lines} items={home.lines}>
        {(line) => <RecordLink record={line} />}
      </Lines>
      {home.state.synced && <SiteLocations home={home} />}
      <Lines title={t.sites.plans} items={home.plans}>
        {(plan) => <RecordLink record={plan} />}
      </Lines>
      {region !== undefined && <SiteHolidays home={home} field={region} edits={edits} />}
    </>
  );
}

function Summary({ home: { state, assets } }: { home: SiteHome }) {
  const t = useText();
  const language = useLanguage();
  const printSheet = () =>
    void savePdf(t, state.name, api.pdfUrl(state.id, { language, zone: siteZone(), notes: false }));
  return (
    <>
      <div className={classes.state}>
        <SiteOutages site={state} />
        <Button variant="default" size="xs" leftSection={<IconPrinter size={16} aria-hidden />} onClick={printSheet}>
          {t.sites.sheet}
        </Button>
      </div>
      <dl className={classes.figures}>
        {ticketViews.map((view) => (
          <div key={view}>
            <dt>{t.sites.views[view]}</dt>
            <dd>
              <TicketCount site={state} view={view} />
            </dd>
          </div>
        ))}
        <div>
          <dt>{t.kinds.asset.plural}</dt>
          <dd>
            <Link to="/assets" search={{ filter: `site:${state.code}` }} className={classes.count ?? ''}>
              {state.synced ? assets : '–'}
            </Link>
          </dd>
        </div>
        <div>
          <dt>{t.sites.lastSync}</dt>
          <dd className={classes.words}>
            <LastSync site={state} />
          </dd>
        </div>
      </dl>
    </>
  );
}

/** A section with one line for each item. It is left out while there is none. */
function Lines<T>({
  title,
  items,
  children,
}: {
  title: string;
  items: readonly T[];
  children: (item: T) => ReactNode;
}) {
  if (items.length === 0) return null;
  return (
    <Section title={title}>
      <ul className={classes.lines}>
        {items.map((item, index) => (
          <li key={index}>{children(item)}</li>
        ))}
      </ul>
    </Section>
  );
}
