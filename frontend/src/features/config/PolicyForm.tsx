import { Button, Checkbox } from '@mantine/core';
import { useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import { Table } from '@/ui/Table';
import { Select } from '@/ui/inputs/Select';
import {
  type UpdateValue,
  getMappings,
  type Mapping,
  replaceAt,
  parseTarget,
  formatTarget,
  getString,
  getStrings,
  withValue,
} from './formValue';
import { CommitInput } from './CommitInput';
import { NameInput } from './EntryInputs';
import classes from './sla.module.css';
import { useCalendarOptions } from './useCalendarOptions';
import { SitesInput } from './SitesInput';

const timers = [
  ['first_response', 'response'],
  ['next_update', 'update'],
  ['resolution', 'resolution'],
] as const;

interface PolicyFormProps {
  value: Mapping;
  change: UpdateValue;
  /** The path of the file with this SLA's further options. */
  optionsPath: string;
  open: (path: string) => void;
}

/**
 * Edits an SLA: its name, ticket kind, calendar and recalculation rule, whether it is the default, and the targets and calendar for each
 * priority. A button opens the file with its other options.
 */
export function PolicyForm({ value, change, optionsPath, open }: PolicyFormProps) {
  const t = useText();
  const meta = useMeta();
  const set = (name: string, next: unknown) => {
    change((current) => withValue(current, name, next));
  };
  const calendars = useCalendarOptions();
  const priorities = choicesOf(meta, 'incident', 'priority');
  const targets = getMappings(value, 'promises');
  const setTarget = (priority: string, name: string, next: string) => {
    change((current) => {
      const all = getMappings(current, 'promises');
      const at = all.findIndex((row) => getString(row, 'priority') === priority);
      const changed = withValue(all[at] ?? { priority }, name, next);
      return { ...current, promises: at < 0 ? [...all, changed] : replaceAt(all, at, changed) };
    });
  };
  return (
    <>
      <div className={classes.pair}>
        <NameInput value={value} set={set} />
        <Select
          size="xs"
          label={t.sla.kind}
          value={getString(value, 'kind')}
          data={[
            { value: 'incident', label: t.tickets.incident },
            { value: 'request', label: t.tickets.request },
          ]}
          onChange={(next) => {
            set('kind', next);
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
        <Select
          size="xs"
          label={t.sla.onChange}
          value={getString(value, 'on_change') === '' ? 'retroactive' : getString(value, 'on_change')}
          data={Object.entries(t.sla.change).map(([key, label]) => ({ value: key, label }))}
          onChange={(next) => {
            set('on_change', next);
          }}
        />
      </div>
      {(value['default'] !== true || 'sites' in value) && (
        <SitesInput codes={getStrings(value, 'sites')} onChange={(codes) => set('sites', codes)} />
      )}
      <Checkbox
        size="xs"
        label={t.sla.standard}
        checked={value['default'] === true}
        onChange={(event) => {
          set('default', event.currentTarget.checked);
        }}
      />
      <Checkbox
        size="xs"
        label={t.sla.newTicketsOnly}
        checked={value['new_tickets_only'] === true}
        onChange={(event) => {
          set('new_tickets_only', event.currentTarget.checked);
        }}
      />
      <section className={classes.section} aria-label={t.sla.targets}>
        <h3 className={classes.title}>{t.sla.targets}</h3>
        <p className={classes.hint}>{t.sla.targetsHint}</p>
        <Table
          className={classes.promises}
          variant="plain"
          columns={[
            { label: t.sla.priority, rowHeader: true, className: 'muted' },
            ...timers.map(([, label]) => ({ label: t.sla[label] })),
            { label: t.sla.calendar },
          ]}
          rows={priorities.map(({ key, label }) => {
            const priorityTargets = targets.find((row) => getString(row, 'priority') === key) ?? {};
            const priorityLabel = t.term(label);
            return {
              key: key,
              cells: [
                priorityLabel,
                ...timers.map(([name, column]) => (
                  <CommitInput
                    label={`${t.sla[column]}, ${priorityLabel}`}
                    value={formatTarget(t, getString(priorityTargets, name))}
                    error={t.sla.targetInvalid}
                    commit={(text) => {
                      const duration = parseTarget(text);
                      if (duration === null) return false;
                      setTarget(key, name, duration);
                      return true;
                    }}
                  />
                )),
                <Select
                  size="xs"
                  aria-label={`${t.sla.calendar}, ${priorityLabel}`}
                  value={getString(priorityTargets, 'calendar')}
                  data={[{ value: '', label: t.sla.asAbove }, { value: 'none', label: t.sla.always }, ...calendars]}
                  onChange={(next) => {
                    setTarget(key, 'calendar', next);
                  }}
                />,
              ],
            };
          })}
        />
        <div className={classes.actions}>
          <Button
            size="compact-xs"
            variant="default"
            onClick={() => {
              open(optionsPath);
            }}
          >
            {t.sla.moreOptions}
          </Button>
        </div>
      </section>
    </>
  );
}
