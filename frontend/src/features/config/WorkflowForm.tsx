import { Button, Checkbox } from '@mantine/core';
import { IconX } from '@tabler/icons-react';
import { useState } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import { useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import { useKind } from '@/records/kinds';
import { StatusBadge } from '@/ui/badges';
import { IconButton } from '@/ui/buttons';
import { MultiSelect, Select } from '@/ui/inputs/Select';
import classes from './editors.module.css';
import { CommitInput } from './CommitInput';
import { NameInput } from './EntryInputs';
import { type UpdateValue, getMappings, type Mapping, getString, getStrings } from './formValue';
import { NewItem } from './OrderedList';
import {
  layOutArcs,
  rowHeight,
  sideWidth,
  withInitial,
  withNewState,
  withNewTransition,
  withoutState,
  withoutTransition,
  withState,
  withTransition,
} from './workflow';

const stateWidth = 204;
const phases = ['open', 'paused', 'resolved', 'closed'] as const;

interface WorkflowFormProps {
  /** The kind of record that the workflow applies to. */
  kind: string;
  value: Mapping;
  change: UpdateValue;
}

/** Edits a workflow: a graph of its states and transitions, and the settings of the selected state. */
export function WorkflowForm({ kind, value, change }: WorkflowFormProps) {
  const t = useText();
  const { detail } = useKind(kind);
  const states = getMappings(value, 'states');
  const [chosen, setChosen] = useState('');
  const state = states.find((candidate) => getString(candidate, 'key') === chosen) ?? states[0];
  return (
    <div className={classes.lifecycle}>
      <div style={{ width: stateWidth + 2 * sideWidth }}>
        <WorkflowGraph value={value} chosen={state === undefined ? '' : getString(state, 'key')} choose={setChosen} />
        <NewItem
          label={t.editors.newState}
          add={(label) => {
            setChosen(withNewState(value, label).key);
            change((current) => withNewState(current, label).value);
          }}
        />
      </div>
      {state !== undefined && (
        <StateEditor key={getString(state, 'key')} state={state} value={value} detail={detail} change={change} />
      )}
    </div>
  );
}

/** Draws the states as a column of buttons and the transitions as arcs, highlighting those that leave the selected state. */
function WorkflowGraph({ value, chosen, choose }: { value: Mapping; chosen: string; choose: (key: string) => void }) {
  const t = useText();
  const states = getMappings(value, 'states');
  const at = states.findIndex((state) => getString(state, 'key') === chosen);
  const height = states.length * rowHeight;
  const width = stateWidth + 2 * sideWidth;
  return (
    <div className={classes.graph} style={{ width, height }} role="group" aria-label={t.editors.states}>
      <svg width={width} height={height} aria-hidden>
        <defs>
          {['near', 'far'].map((name) => (
            <marker
              key={name}
              id={`step-${name}`}
              viewBox="0 0 8 8"
              refX="7"
              refY="4"
              markerWidth="8"
              markerHeight="8"
              markerUnits="userSpaceOnUse"
              orient="auto"
            >
              <path d="M0 0L8 4L0 8z" className={classes[name] ?? ''} />
            </marker>
          ))}
        </defs>
        {layOutArcs(value, stateWidth)
          .sort((a, b) => Number(a.from === at) - Number(b.from === at))
          .map((arc) => (
            <path
              key={`${String(arc.from)}-${String(arc.to)}`}
              d={arc.path}
              className={classes.arc}
              data-near={arc.from === at}
              markerEnd={`url(#step-${arc.from === at ? 'near' : 'far'})`}
            />
          ))}
      </svg>
      {states.map((state, i) => {
        const key = getString(state, 'key');
        return (
          <button
            key={key}
            type="button"
            className={classes.state}
            style={{ left: sideWidth, top: i * rowHeight + 7, width: stateWidth, height: rowHeight - 14 }}
            aria-pressed={key === chosen}
            onClick={() => {
              choose(key);
            }}
          >
            <StatusBadge status={key} label={getString(state, 'label')} phase={getString(state, 'phase')} />
          </button>
        );
      })}
    </div>
  );
}

interface StateEditorProps {
  state: Mapping;
  value: Mapping;
  detail: KindDetail | undefined;
  change: UpdateValue;
}

/**
 * Edits one state: its label, phase, required fields, automatic closing and transitions. It can also make the state the initial one, or
 * remove it unless it is the initial one.
 */
function StateEditor({ state, value, detail, change }: StateEditorProps) {
  const t = useText();
  const key = getString(state, 'key');
  const label = t.term(getString(state, 'label'));
  const set = (name: string, next: unknown) => {
    change((current) => withState(current, key, name, next));
  };
  return (
    <section className={classes.section} aria-label={label}>
      <h3 className={classes.title}>{label}</h3>
      <NameInput value={state} set={set} />
      <Select
        size="xs"
        label={t.editors.phase}
        value={getString(state, 'phase')}
        data={phases.map((phase) => ({ value: phase, label: t.editors.phases[phase] }))}
        onChange={(next) => {
          set('phase', next);
        }}
      />
      <RequiredFieldsSelect
        detail={detail}
        label={t.editors.requiredFields}
        value={getStrings(state, 'required')}
        commit={(next) => void set('required', next)}
      />
      {getString(state, 'phase') === 'resolved' && (
        <CommitInput
          label={t.editors.closesAfter}
          visible
          value={getString(state, 'closes_after_days')}
          placeholder={t.editors.never}
          error={t.editors.wholeDays}
          commit={(text) => {
            if (!/^\d*$/.test(text)) return false;
            set('closes_after_days', text === '' || Number(text) === 0 ? '' : Number(text));
            return true;
          }}
        />
      )}
      <Checkbox
        size="xs"
        label={t.editors.initial}
        checked={state['initial'] === true}
        disabled={state['initial'] === true}
        onChange={() => {
          change((current) => withInitial(current, key));
        }}
      />
      <TransitionsEditor from={key} value={value} detail={detail} change={change} />
      {state['initial'] !== true && (
        <div>
          <Button
            size="compact-xs"
            variant="subtle"
            color="red"
            onClick={() => {
              change((current) => withoutState(current, key));
            }}
          >
            {t.editors.removeState}
          </Button>
        </div>
      )}
    </section>
  );
}

interface RequiredFieldsSelectProps {
  detail: KindDetail | undefined;
  label: string;
  value: string[];
  commit: (fields: string[]) => void;
}

/** A multi-select in which the user picks, by label, the fields that a workflow requires. It passes their names to `commit`. */
function RequiredFieldsSelect({ detail, label, value, commit }: RequiredFieldsSelectProps) {
  const t = useText();
  const fields = (detail?.fields ?? []).filter(
    (field) => !field.readOnly && !['number', 'list', 'state', 'counter'].includes(field.rule) && field.type !== 'link',
  );
  const known = fields.map((field) => ({
    value: field.name.replace(/^own_/, ''),
    label: fieldLabel(t, field.label),
  }));
  const others = value.filter((name) => !known.some((candidate) => candidate.value === name));
  return (
    <MultiSelect
      size="xs"
      label={label}
      data={[...known, ...others]}
      value={value}
      onChange={commit}
      comboboxProps={{ withinPortal: true }}
    />
  );
}

/** Adds, removes and edits the transitions out of a state, with their labels, required fields and permitted roles. */
function TransitionsEditor({ from, value, detail, change }: { from: string } & Omit<StateEditorProps, 'state'>) {
  const t = useText();
  const roles = choicesOf(useMeta(), 'person', 'roles');
  const states = getMappings(value, 'states');
  const transitions = getMappings(value, 'transitions').filter((transition) => getString(transition, 'from') === from);
  const stateLabel = (key: string) =>
    t.term(getString(states.find((state) => getString(state, 'key') === key) ?? {}, 'label') || key);
  const availableTargets = states
    .map((state) => getString(state, 'key'))
    .filter((key) => key !== from && !transitions.some((transition) => getString(transition, 'to') === key));
  return (
    <section className={classes.section} aria-label={t.editors.transitions}>
      <h4 className={classes.title}>{t.editors.transitions}</h4>
      <ul className={classes.steps}>
        {transitions.map((transition) => {
          const to = getString(transition, 'to');
          const set = (name: string, next: unknown) => {
            change((current) => withTransition(current, from, to, name, next));
          };
          return (
            <li key={to}>
              <div className={classes.step}>
                <span className="ellipsis">→ {stateLabel(to)}</span>
                <CommitInput
                  label={t.editors.button({ status: stateLabel(to) })}
                  value={getString(transition, 'label')}
                  commit={(text) => (text === '' ? false : void set('label', text))}
                />
                <IconButton
                  size={24}
                  aria-label={t.editors.removeTransition({ status: stateLabel(to) })}
                  onClick={() => {
                    change((current) => withoutTransition(current, from, to));
                  }}
                >
                  <IconX size={14} stroke={1.5} aria-hidden />
                </IconButton>
              </div>
              <details open={getStrings(transition, 'roles').length + getStrings(transition, 'required').length > 0}>
                <summary className={classes.hint}>{t.editors.conditions}</summary>
                <RequiredFieldsSelect
                  detail={detail}
                  label={t.editors.additionalRequiredFields}
                  value={getStrings(transition, 'required')}
                  commit={(next) => void set('required', next)}
                />
                <MultiSelect
                  size="xs"
                  label={t.editors.roles}
                  placeholder={getStrings(transition, 'roles').length === 0 ? t.editors.everybody : ''}
                  data={roles.map((role) => ({ value: role.key, label: t.term(role.label) }))}
                  value={getStrings(transition, 'roles')}
                  onChange={(next) => {
                    set('roles', next);
                  }}
                />
              </details>
            </li>
          );
        })}
      </ul>
      {availableTargets.length > 0 && (
        <Select
          size="xs"
          aria-label={t.editors.addTransition}
          placeholder={t.editors.addTransition}
          data={availableTargets.map((key) => ({ value: key, label: stateLabel(key) }))}
          value={null}
          onChange={(to) => {
            change((current) => withNewTransition(current, from, to));
          }}
        />
      )}
    </section>
  );
}
