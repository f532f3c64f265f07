import { ActionIcon, Button, Checkbox, MultiSelect, Select } from '@mantine/core';
import { IconX } from '@tabler/icons-react';
import { useState } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import { useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import { useKind } from '@/records/kinds';
import { StatusMark } from '@/ui/badges';
import classes from './editors.module.css';
import { Entry } from './CommitInput';
import { type ChangeValue, groupsOf, type Group, textOf, textsOf } from './formValue';
import { NewItem } from './OrderedList';
import {
  arcsOf,
  rowHeight,
  sideWidth,
  withInitial,
  withNewState,
  withNewStep,
  withoutState,
  withoutStep,
  withState,
  withStep,
} from './workflow';

const stateWidth = 146;
const phases = ['open', 'paused', 'resolved', 'closed'] as const;

interface LifecycleFormProps {
  /** the kind of records that go through it */
  kind: string;
  value: Group;
  change: ChangeValue;
}

/** A life cycle as a graph: its states, the steps between them, and what belongs to the state that is chosen. */
export function LifecycleForm({ kind, value, change }: LifecycleFormProps) {
  const t = useText();
  const { detail } = useKind(kind);
  const states = groupsOf(value, 'states');
  const [chosen, setChosen] = useState('');
  const state = states.find((one) => textOf(one, 'key') === chosen) ?? states[0];
  return (
    <div className={classes.lifecycle}>
      <div style={{ width: stateWidth + 2 * sideWidth }}>
        <Graph value={value} chosen={state === undefined ? '' : textOf(state, 'key')} choose={setChosen} />
        <NewItem
          label={t.editors.newState}
          add={(label) => {
            setChosen(withNewState(value, label).key);
            change((now) => withNewState(now, label).value);
          }}
        />
      </div>
      {state !== undefined && (
        <State key={textOf(state, 'key')} state={state} value={value} detail={detail} change={change} />
      )}
    </div>
  );
}

function Graph({ value, chosen, choose }: { value: Group; chosen: string; choose: (key: string) => void }) {
  const t = useText();
  const states = groupsOf(value, 'states');
  const at = states.findIndex((state) => textOf(state, 'key') === chosen);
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
        {arcsOf(value, stateWidth)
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
        const key = textOf(state, 'key');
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
            <StatusMark status={key} label={textOf(state, 'label')} phase={textOf(state, 'phase')} />
          </button>
        );
      })}
    </div>
  );
}

interface StateProps {
  state: Group;
  value: Group;
  detail: KindDetail | undefined;
  change: ChangeValue;
}

function State({ state, value, detail, change }: StateProps) {
  const t = useText();
  const key = textOf(state, 'key');
  const label = t.common.word(textOf(state, 'label'));
  const set = (name: string, next: unknown) => {
    change((now) => withState(now, key, name, next));
  };
  return (
    <section className={classes.section} aria-label={label}>
      <h3 className={classes.title}>{label}</h3>
      <Entry
        label={t.levels.name}
        visible
        value={textOf(state, 'label')}
        commit={(text) => (text === '' ? false : void set('label', text))}
      />
      <Select
        size="xs"
        label={t.editors.phase}
        allowDeselect={false}
        value={textOf(state, 'phase')}
        data={phases.map((phase) => ({ value: phase, label: t.editors.phases[phase] }))}
        onChange={(next) => {
          if (next !== null) set('phase', next);
        }}
      />
      <Required
        detail={detail}
        label={t.editors.needs}
        value={textsOf(state, 'required')}
        commit={(next) => void set('required', next)}
      />
      {textOf(state, 'phase') === 'resolved' && (
        <Entry
          label={t.editors.closesAfter}
          visible
          value={textOf(state, 'closes_after_days')}
          placeholder={t.editors.never}
          wrong={t.editors.wholeDays}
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
          change((now) => withInitial(now, key));
        }}
      />
      <Steps from={key} value={value} detail={detail} change={change} />
      {state['initial'] !== true && (
        <div>
          <Button
            size="compact-xs"
            variant="subtle"
            color="red"
            onClick={() => {
              change((now) => withoutState(now, key));
            }}
          >
            {t.editors.removeState}
          </Button>
        </div>
      )}
    </section>
  );
}

interface RequiredProps {
  detail: KindDetail | undefined;
  label: string;
  value: string[];
  commit: (fields: string[]) => void;
}

/** Fields that have to be filled in, by what people call them. */
function Required({ detail, label, value, commit }: RequiredProps) {
  const t = useText();
  const fields = (detail?.fields ?? []).filter(
    (field) => !field.readOnly && !['number', 'list', 'state', 'counter'].includes(field.rule) && field.type !== 'link',
  );
  const known = fields.map((field) => ({
    value: field.name.replace(/^own_/, ''),
    label: fieldLabel(t, field.name, field.label),
  }));
  const others = value.filter((name) => !known.some((one) => one.value === name));
  return (
    <MultiSelect
      size="xs"
      label={label}
      searchable
      data={[...known, ...others]}
      value={value}
      onChange={commit}
      comboboxProps={{ withinPortal: true }}
    />
  );
}

function Steps({ from, value, detail, change }: { from: string } & Omit<StateProps, 'state'>) {
  const t = useText();
  const roles = choicesOf(useMeta(), 'person', 'roles');
  const states = groupsOf(value, 'states');
  const steps = groupsOf(value, 'transitions').filter((step) => textOf(step, 'from') === from);
  const nameOf = (key: string) =>
    t.common.word(textOf(states.find((state) => textOf(state, 'key') === key) ?? {}, 'label') || key);
  const free = states
    .map((state) => textOf(state, 'key'))
    .filter((key) => key !== from && !steps.some((step) => textOf(step, 'to') === key));
  return (
    <section className={classes.section} aria-label={t.editors.steps}>
      <h4 className={classes.title}>{t.editors.steps}</h4>
      <ul className={classes.steps}>
        {steps.map((step) => {
          const to = textOf(step, 'to');
          const set = (name: string, next: unknown) => {
            change((now) => withStep(now, from, to, name, next));
          };
          return (
            <li key={to}>
              <div className={classes.step}>
                <span className="ellipsis">→ {nameOf(to)}</span>
                <Entry
                  label={t.editors.button(nameOf(to))}
                  value={textOf(step, 'label')}
                  commit={(text) => (text === '' ? false : void set('label', text))}
                />
                <ActionIcon
                  variant="subtle"
                  color="gray"
                  size={24}
                  aria-label={t.editors.removeStep(nameOf(to))}
                  onClick={() => {
                    change((now) => withoutStep(now, from, to));
                  }}
                >
                  <IconX size={14} stroke={1.5} aria-hidden />
                </ActionIcon>
              </div>
              <details open={textsOf(step, 'roles').length + textsOf(step, 'required').length > 0}>
                <summary className={classes.hint}>{t.editors.conditions}</summary>
                <Required
                  detail={detail}
                  label={t.editors.needsToo}
                  value={textsOf(step, 'required')}
                  commit={(next) => void set('required', next)}
                />
                <MultiSelect
                  size="xs"
                  label={t.editors.roles}
                  placeholder={textsOf(step, 'roles').length === 0 ? t.editors.everybody : ''}
                  data={roles.map((role) => ({ value: role.key, label: t.common.word(role.label) }))}
                  value={textsOf(step, 'roles')}
                  onChange={(next) => {
                    set('roles', next);
                  }}
                />
              </details>
            </li>
          );
        })}
      </ul>
      {free.length > 0 && (
        <Select
          size="xs"
          aria-label={t.editors.newStepTo}
          placeholder={t.editors.newStepTo}
          data={free.map((key) => ({ value: key, label: nameOf(key) }))}
          value={null}
          onChange={(to) => {
            if (to !== null) change((now) => withNewStep(now, from, to));
          }}
        />
      )}
    </section>
  );
}
