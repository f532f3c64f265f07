import { TagsInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { KindDetail } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { fieldLabel, labelFromKey } from '@/lib/i18n';
import { useText } from '@/state/language';
import { useKind } from '@/records/kinds';
import { MultiSelect, Select } from '@/ui/inputs/Select';
import { useMeta } from '@/state/metadata';
import {
  type UpdateValue,
  getMapping,
  type Mapping,
  parseTarget,
  formatTarget,
  getString,
  getStrings,
  withValue,
} from './formValue';
import { ActionFields } from './ActionFields';
import { AddField, RemoveButton } from './PresetFields';
import { CommitInput } from './CommitInput';
import classes from './sla.module.css';
import { UnknownServices } from './UnknownServices';
import { useCalendarOptions } from './useCalendarOptions';

const events = ['created', 'changed', 'answered', 'replied', 'quiet'] as const;
const noValue = 'none';
const defaultKinds = ['incident', 'request'];

/**
 * Edits an automation rule: its name, record kinds, triggers, `if` and `unless` conditions, and actions. The inactivity trigger also asks
 * for a duration and a calendar.
 */
export function AutomationForm({ value, change }: { value: Mapping; change: UpdateValue }) {
  const t = useText();
  const kinds = useQuery(queries.kinds()).data ?? [];
  const set = (name: string, next: unknown) => {
    change((current) => withValue(current, name, next));
  };
  const chosen = getStrings(value, 'kinds');
  const { detail } = useKind(chosen[0] ?? 'incident');
  const when = getStrings(value, 'when');
  const calendars = useCalendarOptions();
  return (
    <>
      <CommitInput
        label={t.automation.name}
        visible
        placeholder={t.automation.nameHint}
        value={getString(value, 'label')}
        commit={(text) => (text === '' ? false : void set('label', text))}
      />
      <MultiSelect
        size="xs"
        label={t.automation.kinds}
        value={chosen.length === 0 ? defaultKinds : chosen}
        data={kinds
          .filter((kind) => kind.traits.includes('staged'))
          .map((kind) => ({ value: kind.name, label: t.term(kind.many) }))}
        onChange={(next) => {
          set('kinds', [...next].sort().join() === defaultKinds.join() ? [] : next);
        }}
      />
      <MultiSelect
        size="xs"
        label={t.automation.when}
        placeholder={when.length === 0 ? t.automation.whenHint : ''}
        value={when}
        data={events.map((event) => ({ value: event, label: t.automation.events[event] }))}
        onChange={(next) => {
          change((current) => {
            const changed = withValue(current, 'when', next);
            if (next.includes('quiet'))
              return getString(changed, 'after') === '' ? withValue(changed, 'after', '3 working days') : changed;
            return withValue(withValue(changed, 'after', ''), 'calendar', '');
          });
        }}
      />
      {when.includes('quiet') && (
        <div className={classes.pair}>
          <CommitInput
            label={t.automation.after}
            visible
            value={formatTarget(t, getString(value, 'after'))}
            error={t.sla.targetInvalid}
            commit={(text) => {
              const duration = parseTarget(text);
              if (duration === null || duration === '') return false;
              set('after', duration);
              return true;
            }}
          />
          <Select
            size="xs"
            label={t.sla.calendar}
            value={getString(value, 'calendar')}
            data={[{ value: '', label: t.sla.always }, ...calendars]}
            onChange={(next) => {
              set('calendar', next);
            }}
          />
        </div>
      )}
      {detail !== undefined && (
        <>
          <Conditions
            detail={detail}
            title={t.automation.if}
            hint={t.automation.ifHint}
            name="if"
            value={value}
            change={change}
          />
          <Conditions
            detail={detail}
            title={t.automation.unless}
            hint={t.automation.unlessHint}
            name="unless"
            value={value}
            change={change}
          />
          <ActionFields
            detail={detail}
            title={t.automation.then}
            hint={t.automation.placeholders}
            value={value}
            change={change}
          />
        </>
      )}
    </>
  );
}

interface RuleSectionProps {
  detail: KindDetail;
  value: Mapping;
  change: UpdateValue;
}

/** Edits a rule's `if` or `unless` section: the values that each chosen field is tested for. */
function Conditions({
  detail: kind,
  title,
  hint,
  name,
  value,
  change,
}: RuleSectionProps & { title: string; hint: string; name: 'if' | 'unless' }) {
  const t = useText();
  const sites = useMeta()?.sites ?? [];
  const site: (typeof kind.fields)[number] = {
    readOnly: false,
    required: false,
    name: 'site',
    label: 'Site',
    type: 'choice',
    rule: 'register',
    choices: sites.map(({ code, name: label }) => ({ key: code, label })),
  };
  const detail = { ...kind, fields: sites.length > 1 ? [site, ...kind.fields] : kind.fields };
  const conditions = getMapping(value, name);
  // Fields that were added but have no value yet. They prevent saving, because the rule would apply without their condition.
  const [pendingFields, setPendingFields] = useState<string[]>([]);
  const names = [...new Set([...Object.keys(conditions), ...pendingFields])];
  const setCondition = (field: string, values: string[]) => {
    if (values.length > 0) setPendingFields((all) => all.filter((item) => item !== field));
    change((current) => {
      const next = withValue(getMapping(current, name), field, values);
      return withValue(current, name, Object.keys(next).length === 0 ? '' : next);
    });
  };
  return (
    <section className={classes.section} aria-label={title}>
      <h3 className={classes.title}>{title}</h3>
      <p className={classes.hint}>{hint}</p>
      {names.map((field) => {
        const definition = detail.fields.find((item) => item.name === field);
        const label = fieldLabel(t, definition?.label ?? labelFromKey(t, field));
        const choices = definition?.choices ?? [];
        const values = getStrings(conditions, field);
        const shared = {
          size: 'xs',
          'aria-label': label,
          value: values,
          error: pendingFields.includes(field) && t.automation.conditionValueMissing,
          onChange: (next: string[]) => {
            setCondition(field, next);
          },
        } as const;
        return (
          <div key={field} className={classes.condition} data-left-open={pendingFields.includes(field) || undefined}>
            <span>{label}</span>
            {choices.length > 0 ? (
              <MultiSelect
                {...shared}
                placeholder={values.length === 0 ? t.automation.choose : ''}
                data={[
                  ...choices.map((item) => ({ value: item.key, label: t.term(item.label) })),
                  { value: noValue, label: t.automation.emptyValue },
                ]}
              />
            ) : (
              <TagsInput
                {...shared}
                placeholder={values.length === 0 ? t.automation.typeWords : ''}
                data={[t.automation.emptyValue]}
                value={values.map((one) => (one === noValue ? t.automation.emptyValue : one))}
                onChange={(next) => {
                  setCondition(
                    field,
                    next.map((one) => (one === t.automation.emptyValue ? noValue : one)),
                  );
                }}
              />
            )}
            <RemoveButton
              itemName={label}
              onClick={() => {
                setPendingFields((all) => all.filter((item) => item !== field));
                setCondition(field, []);
              }}
            />
            {definition?.target === 'service' && <UnknownServices names={values.filter((one) => one !== noValue)} />}
          </div>
        );
      })}
      <AddField
        detail={detail}
        filled={false}
        taken={names}
        add={(field) => {
          setPendingFields((all) => [...all, field]);
        }}
      />
    </section>
  );
}
