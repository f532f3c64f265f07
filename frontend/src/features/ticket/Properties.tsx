import { Tooltip } from '@mantine/core';
import { useState } from 'react';
import type { FieldView, TicketView } from '@/bridge/api.gen';
import { parseEmail } from '@/lib/email';
import { newId } from '@/lib/ids';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import { newPersonFrom, useAddPerson } from '@/state/newPerson';
import { toast } from '@/state/toasts';
import { useMay } from '@/state/metadata';
import { MoreFieldsButton } from '@/records/fields/MoreFieldsButton';
import { FieldConflict } from '@/records/fields/ConflictCard';
import { Property } from '@/records/fields/Property';
import { RefValue } from '@/records/fields/RefValue';
import { StatusBadge } from '@/ui/badges';
import { PendingDot } from '@/ui/PendingDot';
import { AffectedServices } from './AffectedServices';
import { NobodyAvailable } from './NobodyAvailable';
import { RequesterCard, RequesterTickets } from './RequesterCard';
import { shownResolution } from './resolution';
import { RequesterDevices } from './RequesterDevices';
import { SlaTimers } from './SlaTimers';
import { Attachments } from '@/records/attachments/Attachments';
import layout from '@/records/page/RecordPage.module.css';
import { Links } from '@/records/page/Links';
import { CategoryProperty } from '@/records/restriction/CategoryProperty';
import { isShownAsRestriction } from '@/records/restriction/restriction';
import { TimeSpent } from '@/records/visits/TimeSpent';
import { Priority } from '@/records/workflow/Priority';
import { StatusControl } from '@/records/workflow/StatusControl';
import { InModule } from '@/records/InModule';
import { useHiddenFields } from '@/records/kinds';
import { LinkButtons } from '@/records/LinkButtons';
import { isCopy, isWorkedOnElsewhere } from './redirect';
import classes from './ticket.module.css';
import { SuggestedFields } from './SuggestedFields';
import { TakeButton } from './TakeButton';
import { WatchButton } from './WatchButton';

const peopleFields = ['assignee', 'team'];
const holdFields = ['hold_reason', 'held_until'];
const personFields: ReadonlySet<string> = new Set(['assignee', 'caller', 'owner']);
const classificationFields = ['service', 'category'];
const secondaryFields = ['impact', 'urgency', 'channel', 'watchers'];
/** Fields that are shown elsewhere on the page or are internal. */
const excludedFields = new Set([
  'caller',
  'caller_name',
  'title',
  'description',
  'status',
  'priority',
  'priority_reason',
  'number',
  'replies',
  'notes',
  'work',
  'phases',
  'terms',
  'reminders',
  'alert_log',
  'assignment_log',
  'ratings',
  'due_set',
  'due_reason',
  'source',
  'moved_to',
  'moved_as',
  'moved_from',
  'merged_into',
  'mentioned',
  'form',
  'approvals',
  'votes',
  'answers',
  'deciders',
  ...peopleFields,
  ...classificationFields,
  ...secondaryFields,
]);

interface PropertiesProps {
  ticket: TicketView;
  edits: RecordEdits;
  statusOpen: boolean;
  setStatusOpen: (open: boolean) => void;
  assignSignal: number;
}

/**
 * The ticket's sidebar for viewing and editing its status, priority, SLA timers, people and remaining fields, with
 * empty extra fields hidden until requested. It also shows the requester's card and devices, affected services, files and links.
 * `statusOpen` says whether the status menu is open, and a change of `assignSignal` opens the assignee's editor.
 */
export function Properties({ ticket, edits, statusOpen, setStatusOpen, assignSignal }: PropertiesProps) {
  const t = useText();
  const [showEmptyFields, setShowEmptyFields] = useState(false);
  const [mayOverride, mayEdit] = [useMay('ticket.override'), useMay('ticket.edit')];
  const hiddenFields = useHiddenFields(ticket.kind);
  const fieldsByName = new Map(ticket.fields.map((field) => [field.name, field]));
  const pick = (names: readonly string[]) => names.flatMap((name) => fieldsByName.get(name) ?? []);
  const rejected = isRejected(ticket);
  const belowStatus = rejected ? ['reject_reason'] : ticket.status.phase === 'paused' ? holdFields : [];
  const timers = (ticket.clocks ?? []).filter(({ state }) => !rejected || state !== 'paused');
  const others = ticket.fields.filter(
    (field) =>
      field.type !== 'link' &&
      !(isEmpty(field) && hiddenFields.includes(field.name)) &&
      !excludedFields.has(field.name) &&
      !belowStatus.includes(field.name) &&
      field !== shownResolution(ticket) &&
      !isShownAsRestriction(field),
  );
  const filled = others.filter((field) => !isEmpty(field) || field.conflicts.length > 0);
  const shown = showEmptyFields ? others : filled;
  const property = (field: FieldView) => (
    <TicketProperty key={field.name} ticket={ticket} field={field} edits={edits} assignSignal={assignSignal} />
  );
  const requester = rawText(fieldsByName.get('caller')?.value);
  const mayChange = mayEdit && !isWorkedOnElsewhere(ticket);
  const status = fieldsByName.get('status');
  return (
    <aside className={layout.side} aria-label={t.ticket.properties}>
      <div className={classes.group}>
        <div className={classes.statusRow}>
          {isWorkedOnElsewhere(ticket) ? (
            <StatusBadge
              status={ticket.status.key}
              label={ticket.converted === true ? 'Converted' : ticket.status.label}
              phase={ticket.status.phase}
            />
          ) : (
            <StatusControl
              record={ticket}
              status={ticket.status}
              next={ticket.next ?? []}
              edits={edits}
              open={statusOpen}
              setOpen={setStatusOpen}
              offersResolving
            />
          )}
          {status?.pending === true && <PendingDot />}
          {status?.pending === true && isProvisionallyDecided(ticket) && (
            <span className="muted">{t.requests.provisionalStatus}</span>
          )}
        </div>
        {status !== undefined && (
          <FieldConflict
            field={status}
            label={t.fields.status}
            display={t.term(ticket.status.label)}
            resolve={(value, display) => void edits.resolveConflict(status, value, display)}
          />
        )}
        {pick(belowStatus)
          .filter((field) => !isEmpty(field) || ticket.approval?.open !== true)
          .map((field) =>
            rejected && field.conflicts.length === 0 ? (
              <div key={field.name} className={classes.rejection}>
                {property(field)}
              </div>
            ) : (
              property(field)
            ),
          )}
      </div>
      {timers.length > 0 && (
        <section aria-label={t.ticket.slas}>
          <SlaTimers timers={timers} />
        </section>
      )}
      <div className={classes.group}>
        {pick(['caller']).map(property)}
        {requester !== '' && <RequesterCard person={requester} />}
        <LinkButtons id={ticket.id} />
      </div>
      <InModule name="assets">
        <RequesterDevices ticket={ticket} mayEdit={mayChange} />
      </InModule>
      <div className={classes.group}>
        {pick(peopleFields).map(property)}
        <Priority
          record={ticket}
          priority={ticket.priority}
          mayOverride={mayOverride && ticket.status.phase !== 'closed' && !isWorkedOnElsewhere(ticket)}
          edits={edits}
        />
        {pick(classificationFields).map(property)}
        {shown.filter(({ name }) => name === 'subcategory').map(property)}
        {mayChange && <SuggestedFields ticket={ticket} edits={edits} />}
        {pick(secondaryFields).map(property)}
        {shown.filter(({ name }) => name !== 'subcategory').map(property)}
        {others.length > filled.length && <MoreFieldsButton expanded={showEmptyFields} onChange={setShowEmptyFields} />}
      </div>
      <div className={layout.related}>
        <Links record={ticket} mayEdit={mayChange || (mayEdit && isCopy(ticket))} />
        <Attachments id={ticket.id} readOnly={isCopy(ticket)} />
        <TimeSpent record={ticket} mayEdit={mayChange} />
      </div>
      <AffectedServices ticket={ticket} mayEdit={mayChange} />
      {requester !== '' && <RequesterTickets ticket={ticket} person={requester} />}
    </aside>
  );
}

/**
 * Reports whether a ticket has stopped because it was rejected, as opposed to being on hold. A workflow may give that state another key, so
 * the reason also counts.
 */
export function isRejected({ status, fields }: TicketView): boolean {
  const has = (name: string) => fields.some((field) => field.name === name && !isEmpty(field));
  return status.phase !== 'open' && (status.key === 'rejected' || (has('reject_reason') && !has('hold_reason')));
}

/** Reports whether a field is null, empty text, zero or an empty set. */
function isEmpty(field: FieldView): boolean {
  return (
    field.value === null ||
    field.value === '' ||
    field.value === 0 ||
    (Array.isArray(field.value) && field.value.length === 0)
  );
}

/** Shows and edits a ticket's requester, a person record or a free-text name. A user who may edit people can create the person here. */
function RequesterProperty({ ticket, field, edits }: { ticket: TicketView; field: FieldView; edits: RecordEdits }) {
  const t = useText();
  const mayAdd = useMay('person.edit');
  const addPerson = useAddPerson();
  const freeTextName = ticket.fields.find((candidate) => candidate.name === 'caller_name')?.value;
  const add = async (typed: string) => {
    const person = newPersonFrom(newId(), typed);
    const problem = person.email === undefined ? undefined : parseEmail(person.email).problem;
    if (problem !== undefined) {
      toast({ tone: 'bad', message: t.email.problems[problem] });
      return undefined;
    }
    await addPerson(person);
    return person.id;
  };
  const show = !isEmpty(field) ? (
    <RefValue field={field} person={personFields.has(field.name)} />
  ) : typeof freeTextName === 'string' && freeTextName !== '' ? (
    <Tooltip label={t.picker.notInPeople}>
      <span>{freeTextName}</span>
    </Tooltip>
  ) : undefined;
  return (
    <Property
      recordId={ticket.id}
      kind={ticket.kind}
      field={field}
      edits={edits}
      {...(show === undefined ? {} : { show })}
      {...(mayAdd ? { addNew: add } : {})}
    />
  );
}

/**
 * One editable field of the ticket's sidebar. The watchers also get a Watch button, and the assignee a button to take the ticket. A change
 * of `assignSignal` opens the assignee's editor.
 */
function TicketProperty({
  ticket,
  field,
  edits,
  assignSignal,
}: {
  ticket: TicketView;
  field: FieldView;
  edits: RecordEdits;
  assignSignal: number;
}) {
  if (field.name === 'caller') return <RequesterProperty ticket={ticket} field={field} edits={edits} />;
  if (field.name === 'category') return <CategoryProperty record={ticket} field={field} edits={edits} />;
  const show = field.type === 'ref' ? <RefValue field={field} person={personFields.has(field.name)} /> : undefined;
  return (
    <>
      <Property
        recordId={ticket.id}
        kind={ticket.kind}
        field={field}
        edits={edits}
        {...(show === undefined || isEmpty(field) ? {} : { show })}
        link={field.name === 'watchers' && <WatchButton field={field} edits={edits} />}
        {...(field.name === 'assignee' ? { openSignal: assignSignal } : {})}
      />
      {field.name === 'team' && <NobodyAvailable ticket={ticket} />}
      {field.name === 'assignee' && <TakeButton ticket={ticket} field={field} />}
    </>
  );
}

/** Reports whether a ticket's status results from a direct decision, or from an approval by vote, that no node has committed yet. */
function isProvisionallyDecided({ approval, directDecisionProvisional }: TicketView): boolean {
  return directDecisionProvisional === true || (approval?.provisional === true && approval.outcome === 'approved');
}
