import { Button } from '@mantine/core';
import { IconUrgent } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { continuityQueries } from '@/bridge/continuity';
import type { UntestedService as UnprovenData } from '@/bridge/api.gen';
import { formatClockTime, formatDurationMinutes } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { MajorIncidentLines, ProposeMajorIncidentButton } from '@/entities/continuity/MajorIncidentLines';
import { PlanList } from '@/entities/continuity/PlanList';
import { ContinuityPage } from '@/entities/continuity/ContinuityNav';
import { Table } from '@/ui/Table';
import { mayCreate, useKind } from '@/records/kinds';
import { numberOf, RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { Contradictions } from './ImpactAnalysis';
import { RunbookImport } from './RunbookImport';

/**
 * The continuity overview: active events, the plans, major incident candidates and gaps in preparedness. It offers to create a plan or
 * import a runbook.
 */
export function OverviewScreen() {
  const t = useText();
  const { contradictions = [], unproven = [], staleContacts = 0 } = useQuery(continuityQueries.readiness()).data ?? {};
  const actions = mayCreate(useKind('plan')) && (
    <>
      <RunbookImport />
      <Button variant="default" component={Link} to="/continuity/plans/new">
        {t.continuity.newPlan}
      </Button>
    </>
  );
  return (
    <ContinuityPage title={t.continuity.title} actions={actions}>
      <ActiveEvents />
      <Section
        title={t.continuity.tabs.plans}
        action={
          staleContacts > 0 && <Link to="/continuity/contacts">{t.continuity.stale({ count: staleContacts })}</Link>
        }
      >
        <PlanList />
      </Section>
      <MajorIncidentCandidates />
      <Contradictions conflicts={contradictions} />
      <UntestedServices services={unproven} />
    </ContinuityPage>
  );
}

/** Lists the running emergencies, exercises and major incidents. Renders nothing if there are none. */
function ActiveEvents() {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const { events = [], majors = [] } = useQuery(continuityQueries.active()).data ?? {};
  if (events.length + majors.length === 0) return null;
  return (
    <Section title={t.continuity.running}>
      <ul className={shared.lines}>
        {events.map(({ event, real, start }) => (
          <li key={event.id}>
            <ToneBadge
              tone={real ? 'bad' : 'busy'}
              icon={IconUrgent}
              label={real ? t.continuity.real : t.continuity.exercise}
              filled
            />
            <RecordLink record={event} className={shared.wide ?? ''} />
            <span className="muted">
              {t.continuity.since({ time: formatClockTime(new Date(start), now, language) })}
            </span>
          </li>
        ))}
        <MajorIncidentLines majors={majors} />
      </ul>
    </Section>
  );
}

/** Lists the incidents that may be major, with the reasons and a button to propose each. Renders nothing if there are none. */
function MajorIncidentCandidates() {
  const t = useText();
  const paging = useShowMore(useQuery(continuityQueries.candidates()).data?.candidates ?? [], 5);
  if (paging.all === 0) return null;
  return (
    <Section title={t.majorIncidents.candidates}>
      <ul className={shared.lines}>
        {paging.shown.map(({ incident, reasons }) => (
          <li key={incident.id}>
            <span className="num muted">{numberOf(incident)}</span>
            <RecordLink record={incident} className={shared.wide ?? ''} />
            <span className="muted">{reasons.map((reason) => t.majorIncidents.reasons[reason]).join(', ')}</span>
            <ProposeMajorIncidentButton incident={incident.id} />
          </li>
        ))}
      </ul>
      <ShowMore state={paging} />
    </Section>
  );
}

/** Lists the services whose recovery is untested, with their RTO and whether they have a plan. Renders nothing if there are none. */
function UntestedServices({ services }: { services: readonly UnprovenData[] }) {
  const t = useText();
  const paging = useShowMore(services, 20);
  if (paging.all === 0) return null;
  return (
    <Section title={t.continuity.never} hint={t.continuity.unprovenHint}>
      <Table
        scrollable
        label={t.continuity.unprovenHint}
        columns={[
          { label: t.continuity.service },
          { label: t.continuity.tabs.plans },
          { label: t.continuity.objective, numeric: true },
        ]}
        rows={paging.shown.map(({ service, planned, rto }) => ({
          key: service.id,
          cells: [
            <RecordLink key="service" record={service} />,
            planned ? t.continuity.planned : t.continuity.unplanned,
            formatDurationMinutes(t, rto),
          ],
        }))}
      />
      <ShowMore state={paging} />
    </Section>
  );
}
