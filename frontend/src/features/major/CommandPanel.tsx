import { Stack } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { continuityQueries } from '@/bridge/continuity';
import { api } from '@/bridge/api';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import shared from '@/ui/area.module.css';
import { MajorIncidentDue } from '@/entities/continuity/MajorIncidentLines';
import { PlanList } from '@/entities/continuity/PlanList';
import type { SectionProps } from '@/records/feature';
import { RefInput } from '@/records/fields/RefInput';
import { numberOf, RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { fieldNamed } from '@/records/page/RecordPage';
import { StateButtons } from '@/records/workflow/StateButtons';
import { UpdateLog, UpdateForm } from './Updates';
import { AffectedSites } from './AffectedSites';

/** Reports whether a record's status is in the open or the paused phase. */
const isOpen = ({ statusPhase }: { statusPhase?: string | undefined }): boolean =>
  statusPhase === 'open' || statusPhase === 'paused';

/**
 * The panel for leading a major incident: its status transitions, past updates and related incidents, with a picker
 * that links more. Updates can be published while it is active, resolved or on the status page. While it is active,
 * the panel also lists the site's continuity plans.
 */
export function CommandPanel({ record, edits }: SectionProps) {
  const t = useText();
  const { data } = useQuery(continuityQueries.major(record.id));
  const paging = useShowMore(data?.reports ?? [], 10);
  const status = fieldNamed(record, 'status');
  if (data === undefined || status === undefined) return null;
  const active = status.value === 'active';
  const isResolved = status.value === 'resolved' || status.value === 'reviewed';
  return (
    <div>
      <Stack gap="xs" mb="lg" align="start">
        <StateButtons
          record={record}
          field={status}
          next={record.next}
          edits={edits}
          label={(_, name) => t.term(name)}
        />
        <MajorIncidentDue incident={data} />
        {!active && data.public && (
          <ToneBadge tone="risk" icon={IconAlertTriangle} label={t.majorIncidents.stillPublic} wrap />
        )}
        {isResolved && <span className="muted">{t.majorIncidents.actions}</span>}
        {data.others.filter(isOpen).map((other) => (
          <div key={other.id}>
            {t.majorIncidents.duplicate} <RecordLink record={other}>{numberOf(other)}</RecordLink>
          </div>
        ))}
      </Stack>
      {(active || data.public || status.value === 'resolved') && (
        <UpdateForm
          sites={<AffectedSites record={record} edits={edits} />}
          view={data}
          tickets={data.reports.filter(isOpen).length}
        />
      )}
      <Section title={t.majorIncidents.reports} hint={t.majorIncidents.resolveHint}>
        <ul className={shared.lines}>
          {paging.shown.map((incident) => (
            <li key={incident.id}>
              <span className="num muted">{numberOf(incident)}</span>
              <RecordLink record={incident} className={shared.wide ?? ''} />
              <span className="muted">{t.term(incident.statusLabel ?? '')}</span>
            </li>
          ))}
        </ul>
        <ShowMore state={paging} />
        <RefInput
          key={paging.all}
          label={t.majorIncidents.addReport}
          placeholder={t.links.find}
          target="incident"
          except={data.incident.id}
          value={null}
          display=""
          onChange={(to) => {
            if (to !== null) api.link(data.incident.id, { as: 'has_part', to }).catch(toastError);
          }}
        />
      </Section>
      <UpdateLog updates={data.updates} />
      {active && (
        <Section title={t.majorIncidents.plans}>
          <PlanList thisSiteOnly major={record.id} />
        </Section>
      )}
    </div>
  );
}
