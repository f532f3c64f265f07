import { Alert } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type {
  FieldEffect,
  FieldMeta,
  FieldValue,
  KindDetail,
  BulkEditResult,
  BulkRejection,
  Ref,
} from '@/bridge/api.gen';
import type { BulkTarget, Mutation, Values } from '@/bridge/types';
import { errorMessage, fieldLabel } from '@/lib/i18n';
import { asList, rawText } from '@/state/mutations';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { FieldInput } from '@/records/fields/FieldInput';
import { resolveFieldSpec } from '@/records/fields/spec';
import type { ListLabels } from './listDefinition';
import { type StatusChoice, statusChoices } from './sharedStatuses';
import { CategoryWarning } from '@/records/restriction/CategoryWarning';
import { restrictionField, useCategoryTeam } from '@/records/restriction/restriction';
import { RestrictionEffects } from '@/records/restriction/TeamReaders';
import { type BulkSuccessors, StillInUse } from '@/records/uses/UseWarnings';
import { withSuccessors } from '@/records/uses/withSuccessors';
import { Form, useForm } from '@/ui/Form';

/** What the user has entered in the form. */
export interface BulkEntries {
  name: string | null;
  value: FieldValue;
  display: string;
  subcategory: string | null;
  extraValues: Values;
  reportedNames: string[];
  successors: BulkSuccessors['chosen'];
}

interface BulkEditProps {
  kind: KindDetail;
  /** the other kinds in the list, such as requests beside incidents */
  otherKinds: readonly KindDetail[];
  target: BulkTarget;
  labels: ListLabels;
  /** limits the form to one field, and gives its initial value */
  preset?: { field: string; value: FieldValue } | undefined;
  /** the entries of an edit that has failed */
  initial?: BulkEntries | undefined;
  /** `restricts` says that the edit sets the restriction, or a category that restricts the records. */
  submit: (action: string, changes: readonly Mutation[], restricts: boolean, entries: BulkEntries) => Promise<void>;
}

const typingMs = 300;
const maxListedRecords = 3;

/** Reports whether a field can be set to the same value on many records. */
const isBulkEditable = (kind: KindDetail, field: FieldMeta): boolean =>
  !field.readOnly &&
  field.name !== kind.title &&
  field.name !== 'merged_into' && // which has a dialog of its own
  ['register', 'set', 'state'].includes(field.rule) &&
  !['entry', 'link'].includes(field.type) &&
  !field.name.endsWith('_reason');

/** Reports whether setting the field overrides the priority, which is otherwise derived from impact and urgency. */
const isOverride = (field: FieldMeta): boolean => field.name === 'priority' && field.readOnly;

/** Returns the additional fields that are required when a field is set to a value. */
function additionalRequiredFields(
  statuses: readonly StatusChoice[],
  field: FieldMeta | undefined,
  value: FieldValue,
): string[] {
  if (field !== undefined && isOverride(field)) return ['priority_reason'];
  return field?.rule === 'state' ? (statuses.find(({ key }) => key === value)?.required ?? []) : [];
}

/**
 * A form that edits one field or the state of many records. It requests a dry run to preview how many will be updated and why others will
 * not, and passes the mutations to `submit` instead of saving them itself.
 */
export function BulkEdit({ kind, otherKinds, target, labels, preset, initial, submit }: BulkEditProps) {
  const t = useText();
  const meta = useMeta();
  const [name, setName] = useState(initial?.name ?? preset?.field ?? null);
  const [value, setValue] = useState(initial?.value ?? preset?.value ?? null);
  const [display, setDisplay] = useState(initial?.display ?? '');
  const [subcategory, setSubcategory] = useState(initial?.subcategory ?? null);
  const [extraValues, setExtraValues] = useState(initial?.extraValues ?? {});
  // A status on the way to the chosen one may require further fields, which only the preview reveals.
  const [reportedNames, setReportedNames] = useState(initial?.reportedNames ?? []);
  const [successors, setSuccessors] = useState(initial?.successors ?? {});
  const choose: BulkSuccessors['choose'] = (id, successor) => {
    setSuccessors({ ...successors, [id]: successor });
  };
  const kinds = [kind, ...otherKinds];
  const statuses = statusChoices(t, kinds);
  const fields = kinds
    .flatMap((one) => one.fields)
    .filter((one, at, all) => all.findIndex((first) => first.name === one.name) === at);
  const specOf = (one: FieldMeta) =>
    resolveFieldSpec(
      t,
      meta,
      (kinds.find((owner) => owner.fields.some((own) => own.name === one.name)) ?? kind).name,
      one,
    );
  const field = fields.find((one) => one.name === name);
  const extraNames = [...additionalRequiredFields(statuses, field, value), ...reportedNames];
  const extraFields = extraNames.flatMap((one) => fields.find((known) => known.name === one) ?? []);
  const mixed = otherKinds.length > 0;
  // A status change needs its fields only for the records that lack them, and the preview names those.
  const isStatus = field?.rule === 'state';
  const filledValues = Object.fromEntries(Object.entries(extraValues).filter(([, one]) => (one ?? '') !== ''));
  const isRestriction = name === restrictionField;
  const categoryTeam = useCategoryTeam(kind.name, rawText(name === 'category' ? value : filledValues['category']));
  const complete = isStatus || extraFields.every((one) => one.name in filledValues);
  // A category alone leaves the subcategories, because some of the tickets may be in that category already.
  const changes =
    field === undefined || !complete
      ? []
      : buildMutations(field, value, { ...filledValues, ...(subcategory !== null && { subcategory }) });
  const [debouncedChanges] = useDebouncedValue(JSON.stringify(changes), typingMs);
  const plan = useQuery({
    queryKey: ['bulk', target, debouncedChanges],
    queryFn: () =>
      api.bulkEdit({
        ...target,
        action: 'edit',
        changes: JSON.parse(debouncedChanges) as Mutation[],
        mixed,
        assignOnStart: true,
        dry: true,
      }),
    enabled: debouncedChanges !== '[]',
    gcTime: 0,
    placeholderData: keepPreviousData, // so that the marks on missing fields do not flicker
  });
  const preview = plan.isPlaceholderData ? undefined : plan.data;
  const isPreviewCurrent = preview !== undefined && debouncedChanges === JSON.stringify(changes);
  const changesNothing = changes.length === 0 || (isPreviewCurrent && preview.changed === 0);
  // The action has already chosen the status, so the form starts with what is left to enter.
  const hidesField = (preset?.value ?? null) !== null && value === preset?.value && extraFields.length > 0;
  const emptyFields = extraFields.filter((one) => !(one.name in filledValues));
  const missingNames = plan.data?.reasons.flatMap((reason) => reason.missingFields ?? []) ?? [];
  const unasked = missingNames.find((one) => !extraNames.includes(one));
  if (isStatus && isPreviewCurrent && unasked !== undefined) setReportedNames([...reportedNames, unasked]);
  const isMissing = (one: FieldMeta) => !(one.name in filledValues) && missingNames.includes(one.name);
  const lastFilled = extraFields.findLastIndex((one) => one.name in filledValues);
  const awaitsInput = lastFilled < 0 || preview?.changed === 0;
  const entries = { name, value, display, subcategory, extraValues, reportedNames, successors };
  const form = useForm(() =>
    submit(
      isStatus ? 'transition' : 'edit',
      withSuccessors(changes, successors),
      isRestriction || categoryTeam !== undefined,
      entries,
    ),
  );
  return (
    <Form
      form={form}
      disabled={changesNothing}
      submitLabel={t.records.bulkApply}
      submitProps={{ loading: plan.isFetching }}
    >
      {preset === undefined && (
        <FieldInput
          spec={{
            name: 'field',
            label: t.records.bulkField,
            type: 'choice',
            rule: 'register',
            choices: fields
              .filter((one) => isBulkEditable(kind, one) || isOverride(one))
              .map((one) => ({ key: one.name, label: fieldLabel(t, one.label) })),
            target: '',
            required: false,
          }}
          value={name}
          onChange={(next) => {
            setName(typeof next === 'string' ? next : null);
            setValue(null);
            setDisplay('');
            setSubcategory(null);
            setExtraValues({});
            setSuccessors({});
            setReportedNames([]);
          }}
          autoFocus
        />
      )}
      {field !== undefined && !hidesField && (
        <FieldInput
          key={field.name}
          spec={specOf({
            ...field,
            ...(field.rule === 'state' ? { choices: statuses.map(({ key, label }) => ({ key, label })) } : {}),
          })}
          value={value}
          display={display}
          autoFocus={preset?.value === null}
          subcategory={subcategory}
          onChange={(next, nextDisplay, nextSubcategory) => {
            setSubcategory(nextSubcategory ?? null);
            setValue(next);
            setDisplay(nextDisplay ?? '');
            if (isStatus) setExtraValues({});
            setSuccessors({});
            setReportedNames([]);
          }}
          {...(field.rule === 'set' ? { description: t.records.bulkAdds } : {})}
        />
      )}
      {isRestriction && <RestrictionEffects team={rawText(value)} />}
      {extraFields.map((one, at) => (
        <FieldInput
          key={one.name}
          spec={specOf({ ...one, required: !isStatus || isMissing(one) })}
          error={isMissing(one) && at < lastFilled ? t.newTicket.missing({ label: specOf(one).label }) : undefined}
          value={extraValues[one.name] ?? null}
          onChange={(next) => {
            setExtraValues({ ...extraValues, [one.name]: next });
          }}
          minRows={2}
          {...(isStatus ? { description: t.records.bulkOnlyEmpty } : {})}
        />
      ))}
      <CategoryWarning team={categoryTeam} />
      {changes.length > 0 && preview !== undefined && (
        <BulkPreview
          plan={preview}
          labels={labels}
          awaitedFields={awaitsInput ? emptyFields : []}
          successors={{ chosen: successors, choose, retiring: preview.selected }}
        />
      )}
    </Form>
  );
}

/**
 * Returns a bulk edit's mutations: they set a field to `value`, add to a set or make a status transition. There are
 * none for an empty status or priority override. `extraValues` holds other fields that the value requires. The server
 * fills in each record's current status and the earlier edits that are overwritten.
 */
function buildMutations(field: FieldMeta, value: FieldValue, extraValues: Values): Mutation[] {
  if (field.rule === 'set') return asList(value).map((one) => ({ op: 'add', field: field.name, value: one }));
  if (isOverride(field) && value === null) return [];
  if (field.rule !== 'state')
    return Object.entries({ [field.name]: value, ...extraValues }).map(([name, fieldValue]) => ({
      op: 'set',
      field: name,
      value: fieldValue,
      seen: [],
    }));
  return typeof value === 'string' && value !== ''
    ? [{ op: 'transition', to: value, from: '', with: extraValues }]
    : [];
}

/** The server does not localise values of these types, so the preview omits them. The form above shows them. */
const unformatted = ['instant', 'money', 'flag'];
const shownMax = 60;

/** One line of a bulk preview: a field, its new value, and on how many records it is filled, replaced, cleared or kept. */
function Effect({ effect }: { effect: FieldEffect }) {
  const t = useText();
  const { label, type, display, filled, replaced, kept } = effect;
  const value = type === 'choice' ? t.term(display) : display;
  const counts = [
    filled > 0 && t.records.bulkFilled({ count: filled }),
    replaced > 0 &&
      (display === '' ? t.records.bulkCleared({ count: replaced }) : t.records.bulkReplaced({ count: replaced })),
    kept > 0 && t.records.bulkKept({ count: kept }),
  ];
  const shown = value.length > shownMax ? `${value.slice(0, shownMax)}…` : value;
  return (
    <li>
      {fieldLabel(t, label)}
      {shown !== '' && !unformatted.includes(type) && ` → ${shown}`}: {counts.filter((one) => one !== false).join('; ')}
    </li>
  );
}

interface BulkPreviewProps {
  plan: BulkEditResult;
  labels: ListLabels;
  /** the fields that are still to be filled in, which are not reported as errors yet */
  awaitedFields?: readonly FieldMeta[];
  successors?: BulkSuccessors;
}

/** Shows a bulk edit's dry run: how many records it updates, the effect on each field, and which records it refuses and why. */
export function BulkPreview({ plan, labels, awaitedFields = [], successors }: BulkPreviewProps) {
  const t = useText();
  const missing = ({ missingFields = [] }: BulkRejection) =>
    awaitedFields.filter(({ name }) => missingFields.includes(name)).map(({ label }) => t.term(label));
  const incomplete = plan.reasons.filter((reason) => missing(reason).length > 0);
  return (
    <div role="status">
      <div>{labels.bulkFits({ count: plan.changed })}</div>
      {plan.fields.length > 0 && (
        <ul style={{ margin: 0, overflowWrap: 'anywhere' }}>
          {plan.fields.map((effect) => (
            <Effect key={`${effect.field} ${effect.display}`} effect={effect} />
          ))}
        </ul>
      )}
      {plan.openTasks !== undefined && (
        <Alert variant="light" color="yellow" my="xs" title={t.tasks.stillOpen({ count: plan.openTasks })}>
          {t.tasks.stillOpenHint}
          <RecordNames records={plan.withOpenTasks ?? []} />
        </Alert>
      )}
      {plan.inUse !== undefined && <StillInUse records={plan.inUse} successors={successors} />}
      {plan.same > 0 && <div className="muted">{labels.bulkSame({ count: plan.same })}</div>}
      {incomplete.map((reason) => (
        <div key={reason.sentence}>
          {t.records.bulkNeedsFields({ count: reason.count, fields: t.list(missing(reason)) })}
        </div>
      ))}
      {plan.reasons
        .filter((reason) => !incomplete.includes(reason))
        .map((reason) => (
          <div key={reason.sentence} className="muted">
            {t.records.bulkSkipped({ count: reason.count })}: {errorMessage(t, reason.code, reason.sentence)}
            <RecordNames records={reason.records} count={reason.count} />{' '}
          </div>
        ))}
    </div>
  );
}

/** Names the first few of `count` records. */
function RecordNames({ records, count = records.length }: { records: readonly Ref[]; count?: number }) {
  const t = useText();
  return (
    <ul style={{ margin: 0 }}>
      {records.slice(0, maxListedRecords).map((record) => (
        <li key={record.id}>
          {record.number} {record.title}
        </li>
      ))}
      {count > maxListedRecords && <li>{t.records.bulkOthers({ count: count - maxListedRecords })}</li>}
    </ul>
  );
}
