import { Button, Group } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { type SubmitEvent, useState } from 'react';
import { api } from '@/bridge/api';
import type { FieldEffect, FieldMeta, FieldValue, KindDetail, ManyChanged } from '@/bridge/api.gen';
import type { BulkTarget, Mutation, Values } from '@/bridge/types';
import { fieldLabel } from '@/lib/i18n';
import { asList } from '@/state/mutations';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { FieldInput } from '@/records/fields/FieldInput';
import { specOf } from '@/records/fields/spec';
import type { ListWords } from './listDefinition';

interface BulkChangeProps {
  kind: KindDetail;
  meant: BulkTarget;
  words: ListWords;
  submit: (action: string, changes: readonly Mutation[]) => void;
}

const typingMs = 300;
const namedMax = 3;

/** Fields that many records can have in common. */
const isCommon = (kind: KindDetail, field: FieldMeta): boolean =>
  !field.readOnly &&
  field.name !== kind.title &&
  field.name !== 'merged_into' && // which has a dialog of its own
  ['register', 'set', 'state'].includes(field.rule) &&
  !['entry', 'link'].includes(field.type) &&
  !field.name.endsWith('_reason');

/** What the steps to a state ask for, whichever state they lead from. */
function askedBy(kind: KindDetail, state: string): string[] {
  return [
    ...new Set(kind.states.flatMap(({ steps }) => steps.flatMap((step) => (step.to === state ? step.required : [])))),
  ];
}

/** A priority follows from impact and urgency, unless somebody gives a reason for another one. */
const isOverride = (field: FieldMeta): boolean => field.name === 'priority' && field.readOnly;

/** The fields that have to be filled in with a value. */
function askedWith(kind: KindDetail, field: FieldMeta | undefined, value: FieldValue): string[] {
  if (field !== undefined && isOverride(field)) return ['priority_reason'];
  return field?.rule === 'state' && typeof value === 'string' ? askedBy(kind, value) : [];
}

/** Changes one field, or the state, of many records: says beforehand how many take it, and why others do not. */
export function BulkChange({ kind, meant, words, submit }: BulkChangeProps) {
  const t = useText();
  const meta = useMeta();
  const [name, setName] = useState<string | null>(null);
  const [value, setValue] = useState<FieldValue>(null);
  const [display, setDisplay] = useState('');
  const [along, setAlong] = useState<Values>({});
  const field = kind.fields.find((one) => one.name === name);
  const asked = askedWith(kind, field, value).flatMap((one) => kind.fields.find((known) => known.name === one) ?? []);
  // A status change needs its fields only for the records that lack them, and the preview names those.
  const isStatus = field?.rule === 'state';
  const given = Object.fromEntries(Object.entries(along).filter(([, one]) => (one ?? '') !== ''));
  const complete = isStatus || asked.every((one) => one.name in given);
  const changes = field === undefined || !complete ? [] : changesTo(field, value, given);
  const [settled] = useDebouncedValue(JSON.stringify(changes), typingMs);
  const plan = useQuery({
    queryKey: ['bulk', meant, settled],
    queryFn: () => api.bulkEdit({ ...meant, action: 'edit', changes: JSON.parse(settled) as Mutation[], dry: true }),
    enabled: settled !== '[]',
    gcTime: 0,
  });
  const send = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (changes.length > 0) submit(isStatus ? 'transition' : 'edit', changes);
  };
  return (
    <form onSubmit={send} style={{ display: 'grid', gap: 12 }}>
      <FieldInput
        spec={{
          name: 'field',
          label: t.records.bulkField,
          type: 'choice',
          rule: 'register',
          choices: kind.fields
            .filter((one) => isCommon(kind, one) || isOverride(one))
            .map((one) => ({ key: one.name, label: fieldLabel(t, one.name, one.label) })),
          target: '',
          required: false,
        }}
        value={name}
        onChange={(next) => {
          setName(typeof next === 'string' ? next : null);
          setValue(null);
          setDisplay('');
          setAlong({});
        }}
        autoFocus
      />
      {field !== undefined && (
        <FieldInput
          key={field.name}
          spec={specOf(t, meta, kind.name, {
            ...field,
            ...(field.rule === 'state'
              ? { choices: kind.states.map((state) => ({ key: state.key, label: state.label })) }
              : {}),
          })}
          value={value}
          display={display}
          onChange={(next, called) => {
            setValue(next);
            setDisplay(called ?? '');
            if (isStatus) setAlong({});
          }}
          {...(field.rule === 'set' ? { description: t.records.bulkAdds } : {})}
        />
      )}
      {asked.map((one) => (
        <FieldInput
          key={one.name}
          spec={specOf(t, meta, kind.name, { ...one, required: !isStatus })}
          value={along[one.name] ?? null}
          onChange={(next) => {
            setAlong({ ...along, [one.name]: next });
          }}
          minRows={2}
          {...(isStatus ? { description: t.records.bulkOnlyEmpty } : {})}
        />
      ))}
      {changes.length > 0 && plan.data !== undefined && <Preview plan={plan.data} words={words} />}
      <Group gap={8}>
        <Button type="submit" disabled={changes.length === 0 || plan.data?.changed === 0} loading={plan.isFetching}>
          {t.records.bulkGo}
        </Button>
      </Group>
    </form>
  );
}

/** The steps that bring a record to what was chosen; what each of them shows now is filled in by the program. */
function changesTo(field: FieldMeta, value: FieldValue, along: Values): Mutation[] {
  if (field.rule === 'set') return asList(value).map((one) => ({ op: 'add', field: field.name, value: one }));
  if (isOverride(field) && value === null) return [];
  if (field.rule !== 'state')
    return Object.entries({ [field.name]: value, ...along }).map(([name, given]) => ({
      op: 'set',
      field: name,
      value: given,
      seen: [],
    }));
  return typeof value === 'string' && value !== '' ? [{ op: 'transition', to: value, from: '', with: along }] : [];
}

/** Types whose value the program does not write in the reader's locale. The form above the preview shows it. */
const unformatted = ['instant', 'money', 'flag'];
const shownMax = 60;

function Effect({ effect }: { effect: FieldEffect }) {
  const t = useText();
  const { field, label, type, display, filled, replaced, kept } = effect;
  const value = type === 'choice' ? t.common.word(display) : display;
  const counts = [
    filled > 0 && t.records.bulkFilled(filled),
    replaced > 0 && (display === '' ? t.records.bulkCleared(replaced) : t.records.bulkReplaced(replaced)),
    kept > 0 && t.records.bulkKept(kept),
  ];
  const shown = value.length > shownMax ? `${value.slice(0, shownMax)}…` : value;
  return (
    <li>
      {fieldLabel(t, field, label)}
      {shown !== '' && !unformatted.includes(type) && ` → ${shown}`}: {counts.filter((one) => one !== false).join('; ')}
    </li>
  );
}

export function Preview({ plan, words }: { plan: ManyChanged; words: ListWords }) {
  const t = useText();
  return (
    <div role="status">
      <div>{words.bulkFits(plan.changed)}</div>
      {plan.fields.length > 0 && (
        <ul style={{ margin: 0, overflowWrap: 'anywhere' }}>
          {plan.fields.map((effect) => (
            <Effect key={`${effect.field} ${effect.display}`} effect={effect} />
          ))}
        </ul>
      )}
      {plan.same > 0 && <div className="muted">{words.bulkSame(plan.same)}</div>}
      {plan.reasons.map((reason) => (
        <div key={reason.sentence} className="muted">
          {t.records.bulkUnfit(reason.count)}: {t.errors.said(reason.code, reason.sentence)}
          <ul style={{ margin: 0 }}>
            {reason.records.slice(0, namedMax).map((record) => (
              <li key={record.id}>
                {record.number} {record.title}
              </li>
            ))}
            {reason.count > namedMax && <li>{t.records.bulkOthers(reason.count - namedMax)}</li>}
          </ul>{' '}
        </div>
      ))}
    </div>
  );
}
