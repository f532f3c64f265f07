import { IconArrowUpRight } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { FieldView, KindDetail, RecordDetail } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { fieldLabel } from '@/lib/i18n';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { MoreFieldsButton } from '../fields/MoreFieldsButton';
import { FieldConflict } from '../fields/ConflictCard';
import { Property } from '../fields/Property';
import { RefValue } from '../fields/RefValue';
import { RecordLink } from '../links';
import { PendingDot } from '@/ui/PendingDot';
import { iconButtonClass } from '@/ui/buttons';
import { Priority } from '../workflow/Priority';
import { StatusControl } from '../workflow/StatusControl';
import { useStateLabel } from '../workflow/useStateLabel';
import { isEmpty } from './groupFields';
import classes from './record.module.css';

interface RecordSidebarProps {
  record: RecordDetail;
  kind: KindDetail;
  edits: RecordEdits;
  people: readonly FieldView[];
  details: readonly FieldView[];
  /** fields that appear when the sidebar is expanded */
  more: readonly FieldView[];
  statusOpen: boolean;
  setStatusOpen: (open: boolean) => void;
}

/** The sidebar of a record page, in which users change the status and edit the priority, people and other fields. `more` is collapsed. */
export function RecordSidebar({
  record,
  kind,
  edits,
  people,
  details,
  more,
  statusOpen,
  setStatusOpen,
}: RecordSidebarProps) {
  const t = useText();
  const [expanded, setExpanded] = useState(false);
  const mayOverride = useMay(`${kind.name}.override`);
  const state = record.fields.find((field) => field.rule === 'state');
  const phase = kind.states.find((definition) => definition.key === state?.value)?.phase ?? '';
  const property = (field: FieldView) => (
    <AnyProperty key={field.name} record={record} kind={kind} field={field} edits={edits} />
  );
  return (
    <>
      {state !== undefined && !isEmpty(state) && (
        <State record={record} field={state} phase={phase} edits={edits} open={statusOpen} setOpen={setStatusOpen} />
      )}
      {record.priority !== undefined && (
        <Priority
          record={record}
          priority={record.priority}
          mayOverride={mayOverride && kind.may.edit && phase !== 'closed'}
          edits={edits}
        />
      )}
      {people.length > 0 && <Group title={t.ticket.people}>{people.map(property)}</Group>}
      {details.length + more.length > 0 && (
        <Group title={t.record.facts}>
          {details.map(property)}
          {expanded && more.map(property)}
          {more.length > 0 && <MoreFieldsButton expanded={expanded} onChange={setExpanded} />}
        </Group>
      )}
    </>
  );
}

/** Renders one section of the record's sidebar under a heading. */
function Group({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section aria-label={title}>
      <h2 className={classes.groupTitle}>{title}</h2>
      {children}
    </section>
  );
}

interface StateProps {
  record: RecordDetail;
  field: FieldView;
  phase: string;
  edits: RecordEdits;
  open: boolean;
  setOpen: (open: boolean) => void;
}

/** Shows the record's status with its transition menu, and any conflict on the status field. */
function State({ record, field, phase, edits, open, setOpen }: StateProps) {
  const t = useText();
  const key = rawText(field.value);
  const label = useStateLabel(record.kind, field);
  return (
    <div>
      <div className={classes.state}>
        <StatusControl
          record={record}
          status={{ key, label, phase }}
          next={record.next}
          edits={edits}
          open={open}
          setOpen={setOpen}
        />
        {field.pending && <PendingDot />}
      </div>
      <FieldConflict
        field={field}
        label={fieldLabel(t, field.label)}
        display={t.term(label)}
        resolve={(value, display) => void edits.resolveConflict(field, value, display)}
      />
    </div>
  );
}

/** Links to a referenced record. If its kind is not given, the link appears once the record has been fetched. */
function LinkTo({ id, kind, ...rest }: { id: string; kind: string; className?: string; children?: ReactNode }) {
  const { data } = useQuery({ ...queries.basicRecord(id), enabled: kind === '' });
  const known = kind === '' ? data?.kind : kind;
  return known === undefined ? null : <RecordLink record={{ id, kind: known, title: '' }} {...rest} />;
}

interface AnyPropertyProps {
  record: RecordDetail;
  kind: KindDetail;
  field: FieldView;
  edits: RecordEdits;
}

/** Shows an editable field of any type, with a button that opens the record that it names or refers to, except for person references. */
export function AnyProperty({ record, kind, field, edits }: AnyPropertyProps) {
  const t = useText();
  const target = kind.fields.find((definition) => definition.name === field.name)?.target ?? '';
  const refers = field.type === 'ref' && !isEmpty(field);
  const person = target === 'person';
  return (
    <Property
      recordId={record.id}
      kind={record.kind}
      field={field}
      siblings={record.fields}
      edits={edits}
      {...(refers ? { show: <RefValue field={field} person={person} /> } : {})}
      {...(field.names === undefined || field.names === null
        ? {}
        : {
            link: (
              <LinkTo
                id={field.names?.id ?? ''}
                kind={field.names?.kind ?? ''}
                className={iconButtonClass}
                aria-label={`${t.common.open}: ${field.names.title ?? ''}`}
              >
                <IconArrowUpRight size={14} stroke={1.5} />
              </LinkTo>
            ),
          })}
      {...(refers && !person && typeof field.value === 'string'
        ? {
            link: (
              <LinkTo
                id={rawText(field.value)}
                kind={target}
                className={iconButtonClass}
                aria-label={`${t.common.open}: ${field.display ?? ''}`}
              >
                <IconArrowUpRight size={14} stroke={1.5} />
              </LinkTo>
            ),
          }
        : {})}
    />
  );
}
