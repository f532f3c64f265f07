import { Alert, Button } from '@mantine/core';
import { IconChevronDown, IconChevronRight, IconCircleCheck } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { memo, useState } from 'react';
import type { SoAEntry } from '@/bridge/api.gen';
import { governanceApi } from '@/bridge/governance';
import { Property } from '@/records/fields/Property';
import { useRecordPath } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { PendingDot } from '@/ui/PendingDot';
import { IconButton } from '@/ui/buttons';
import { ControlStatusLight } from './Controls';
import { NumberedRecordLink } from './RecordLines';
import classes from './soa.module.css';
import { SoaChoice, SoaConflicts, SoaText } from './SoaInputs';
import { type SoaEditing, useSoaEdits } from './useSoaEdits';

/** Shows an entry's controls, risks and evidence, if it has any. */
function LinkedRecords({ entry: { controls, risks, evidence } }: { entry: SoAEntry }) {
  if (controls.length + risks.length + evidence.length === 0) return null;
  return (
    <div className={classes.linked}>
      {controls.map(({ record, light }) => (
        <span key={record.id}>
          <NumberedRecordLink record={record} /> <ControlStatusLight status={light} />
        </span>
      ))}
      {risks.map((risk) => (
        <NumberedRecordLink key={risk.id} record={risk} />
      ))}
      {evidence.map(({ text, record }) => (
        <span key={`${record?.id ?? ''} ${text}`} className="muted">
          {record === undefined ? text : <RecordLink record={record}>{text}</RecordLink>}
        </span>
      ))}
    </div>
  );
}

interface SoaRowProps {
  entry: SoAEntry;
  mayEdit: boolean;
}

/** Edits an entry's owner, links and other evidence, and leads to its page with files, comments and history. */
function EntryDetails({ entry, editing, mayEdit }: SoaRowProps & { editing: SoaEditing }) {
  const t = useText();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  return (
    <div className={classes.details}>
      <div>
        <SoaText editing={editing} name="soa_evidence" placeholder={t.soa.evidenceHint} />
        {(mayEdit || entry.record.exists) && (
          <Button
            variant="default"
            size="compact-sm"
            mt="xs"
            onClick={() => {
              governanceApi.editSoa(entry.number, []).then((record) => navigate({ to: pathOf(record) }), toastError);
            }}
          >
            {t.soa.openEntry}
          </Button>
        )}
      </div>
      <div>
        {['owner', 'controls', 'soa_risks', 'policies'].map((name) => (
          <Property key={name} kind="soa_entry" {...editing} field={editing.field(name)} />
        ))}
      </div>
    </div>
  );
}

/** One control of Annex A, with inputs for its applicability, status and justification. */
export const SoaRow = memo(function SoaRow({ entry, mayEdit }: SoaRowProps) {
  const t = useText();
  const { number, record } = entry;
  const editing = useSoaEdits(number, record, mayEdit);
  const [toggled, setToggled] = useState<boolean>();
  const expanded = toggled ?? editing.field('owner').conflicts.length > 0;
  const applicability = editing.field('applicability').value;
  const isApplicable = applicability === 'applicable';
  const hint = isApplicable ? t.soa.whyIncluded : applicability === 'not_applicable' ? t.soa.whyExcluded : '';
  const status = editing.field('implementation_status');
  const input = { editing, number };
  const Chevron = expanded ? IconChevronDown : IconChevronRight;
  return (
    <li className={classes.entry}>
      <div className={classes.columns}>
        <strong className={classes.name}>{number}</strong>
        <span className={classes.name}>
          {entry.title}{' '}
          {entry.complete && <IconCircleCheck size={16} stroke={1.5} role="img" aria-label={t.soa.complete} />}
          {record.fields.some(({ pending }) => pending) && <PendingDot />}
        </span>
        <SoaChoice {...input} name="applicability" placeholder={t.soa.filters.undecided} />
        <SoaChoice
          {...input}
          name="implementation_status"
          placeholder={isApplicable ? t.common.choose : '–'}
          disabled={!isApplicable}
        />
        <SoaText {...input} name="soa_justification" placeholder={hint} />
        <IconButton
          aria-label={t.soa.details({ number })}
          title={t.soa.details({ number })}
          aria-expanded={expanded}
          onClick={() => {
            setToggled(!expanded);
          }}
        >
          <Chevron size={16} stroke={1.5} aria-hidden />
        </IconButton>
      </div>
      <div className={classes.below}>
        {entry.outdated && (
          <Alert color="yellow" p="xs">
            {t.soa.outdated}{' '}
            {mayEdit && (
              <Button
                variant="default"
                size="compact-xs"
                onClick={() => void editing.edits.setField(status, status, null)}
              >
                {t.soa.keepJustification}
              </Button>
            )}
          </Alert>
        )}
        <LinkedRecords entry={entry} />
        <SoaConflicts
          editing={editing}
          names={['applicability', 'implementation_status', 'soa_justification', 'soa_evidence']}
        />
        {expanded && <EntryDetails entry={entry} editing={editing} mayEdit={mayEdit} />}
      </div>
    </li>
  );
});
