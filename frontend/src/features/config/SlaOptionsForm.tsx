import { ActionIcon, Checkbox, MultiSelect, Select } from '@mantine/core';
import { IconX } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useLanguage, useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import {
  type ChangeValue,
  groupsOf,
  type Group,
  replaced,
  stepsOf,
  stepsShown,
  targetOf,
  targetShown,
  textOf,
  textsOf,
  withValue,
} from './formValue';
import { Entry } from './CommitInput';
import classes from './sla.module.css';

const timers = ['first_response', 'next_update', 'resolution', 'approval', 'agreement'] as const;
const maxTeams = 200;

interface SlaOptionsFormProps {
  value: Group;
  change: ChangeValue;
}

/** Edits an SLA's options other than its targets: timer behaviour, escalation steps, and agreements with teams and suppliers. */
export function MannerForm({ value, change }: SlaOptionsFormProps) {
  const t = useText();
  const german = useLanguage() === 'de';
  const set = (name: string, next: unknown) => {
    change((current) => withValue(current, name, next));
  };
  return (
    <>
      <section className={classes.section} aria-label={t.levels.manner}>
        <h3 className={classes.title}>{t.levels.manner}</h3>
        <Checkbox
          size="xs"
          label={t.levels.keepInformed}
          checked={value['keep_informed'] === true}
          onChange={(event) => {
            set('keep_informed', event.currentTarget.checked);
          }}
        />
        <div className={classes.pair}>
          <Select
            size="xs"
            label={t.levels.reopened}
            allowDeselect={false}
            value={textOf(value, 'when_reopened') === '' ? 'goes on' : textOf(value, 'when_reopened')}
            data={Object.entries(t.levels.reopenedAs).map(([key, label]) => ({ value: key, label }))}
            onChange={(next) => {
              set('when_reopened', next === 'goes on' ? '' : next);
            }}
          />
          <Entry
            label={t.levels.decision}
            visible
            value={targetShown(textOf(value, 'approval'), german)}
            placeholder={t.levels.decisionHint}
            wrong={t.levels.targetBad}
            commit={(text) => {
              const duration = targetOf(text);
              if (duration === null) return false;
              set('approval', duration);
              return true;
            }}
          />
        </div>
      </section>
      <EscalationSteps value={value} change={change} />
      <Agreements value={value} change={change} />
    </>
  );
}

function EscalationSteps({ value, change }: SlaOptionsFormProps) {
  const t = useText();
  const german = useLanguage() === 'de';
  const all = groupsOf(value, 'steps');
  return (
    <section className={classes.section} aria-label={t.levels.steps}>
      <h3 className={classes.title}>{t.levels.steps}</h3>
      <p className={classes.hint}>{t.levels.stepsHint}</p>
      {timers.map((clock) => (
        <div key={clock} className={classes.step}>
          <span>{t.levels.clocks[clock]}</span>
          <Entry
            label={`${t.levels.steps}: ${t.levels.clocks[clock]}`}
            value={stepsShown(
              all.filter((entry) => textOf(entry, 'clock') === clock).flatMap((entry) => textsOf(entry, 'at')),
              german,
            )}
            wrong={t.levels.stepsBad}
            commit={(text) => {
              const at = stepsOf(text);
              if (at === null) return false;
              change((current) => {
                const others = groupsOf(current, 'steps').filter((entry) => textOf(entry, 'clock') !== clock);
                return withValue(current, 'steps', at.length === 0 ? others : [...others, { clock, at }]);
              });
              return true;
            }}
          />
        </div>
      ))}
    </section>
  );
}

function Agreements({ value, change }: SlaOptionsFormProps) {
  const t = useText();
  const german = useLanguage() === 'de';
  const priorities = choicesOf(useMeta(), 'incident', 'priority');
  const files = useQuery(queries.config()).data?.files ?? [];
  const teams = useQuery(queries.recordPage(['team'], { view: 'all', sort: 'title' }, 0, maxTeams)).data?.rows ?? [];
  const calendars = files
    .filter((file) => file.path.startsWith('calendars/'))
    .map((file) => file.path.replace(/^calendars\/|\.yaml$/g, ''));
  const agreements = groupsOf(value, 'agreements');
  const availableTeams = teams
    .map((team) => team.title)
    .filter((title) => !agreements.some((entry) => textOf(entry, 'team') === title));
  const edit = (at: number, name: string, next: unknown) => {
    change((current) => {
      const all = groupsOf(current, 'agreements');
      return { ...current, agreements: replaced(all, at, withValue(all[at] ?? {}, name, next)) };
    });
  };
  return (
    <section className={classes.section} aria-label={t.levels.agreements}>
      <h3 className={classes.title}>{t.levels.agreements}</h3>
      <p className={classes.hint}>{t.levels.agreementsHint}</p>
      {agreements.map((entry, i) => {
        const team = textOf(entry, 'team');
        return (
          <div key={`${team}-${String(i)}`} className={classes.agreement}>
            <span className="ellipsis" title={team}>
              {team}
            </span>
            <Entry
              label={`${t.levels.within}: ${team}`}
              value={targetShown(textOf(entry, 'within'), german)}
              wrong={t.levels.targetBad}
              commit={(text) => {
                const duration = targetOf(text);
                if (duration === null || duration === '') return false;
                edit(i, 'within', duration);
                return true;
              }}
            />
            <Select
              size="xs"
              aria-label={`${t.levels.calendar}: ${team}`}
              allowDeselect={false}
              value={textOf(entry, 'calendar')}
              data={[{ value: '', label: t.levels.always }, ...calendars]}
              onChange={(next) => {
                edit(i, 'calendar', next ?? '');
              }}
            />
            <MultiSelect
              size="xs"
              aria-label={`${t.levels.priorities}: ${team}`}
              placeholder={textsOf(entry, 'priorities').length === 0 ? t.levels.allPriorities : ''}
              value={textsOf(entry, 'priorities')}
              data={priorities.map(({ key, label }) => ({ value: key, label: t.common.word(label) }))}
              onChange={(next) => {
                edit(i, 'priorities', next);
              }}
            />
            <ActionIcon
              variant="subtle"
              color="gray"
              size={24}
              aria-label={t.levels.remove(team)}
              onClick={() => {
                change((current) =>
                  withValue(
                    current,
                    'agreements',
                    groupsOf(current, 'agreements').filter((_one, at) => at !== i),
                  ),
                );
              }}
            >
              <IconX size={14} stroke={1.5} aria-hidden />
            </ActionIcon>
          </div>
        );
      })}
      <div className={classes.actions}>
        <Select
          size="xs"
          searchable
          aria-label={t.levels.addParty}
          placeholder={t.levels.addParty}
          value={null}
          data={[...new Set(availableTeams)]}
          onChange={(team) => {
            if (team !== null)
              change((current) => ({
                ...current,
                agreements: [...groupsOf(current, 'agreements'), { team, within: '8 hours' }],
              }));
          }}
        />
      </div>
    </section>
  );
}
