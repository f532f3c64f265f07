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

const clocks = ['first_response', 'next_update', 'resolution', 'approval', 'agreement'] as const;
const teamsMax = 200;

interface MannerFormProps {
  value: Group;
  change: ChangeValue;
}

/** What a service level says beyond its promises: how its clocks run, whom they tell on the way, and what is agreed with teams and suppliers. */
export function MannerForm({ value, change }: MannerFormProps) {
  const t = useText();
  const german = useLanguage() === 'de';
  const set = (name: string, next: unknown) => {
    change((now) => withValue(now, name, next));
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
              const written = targetOf(text);
              if (written === null) return false;
              set('approval', written);
              return true;
            }}
          />
        </div>
      </section>
      <Steps value={value} change={change} />
      <Agreements value={value} change={change} />
    </>
  );
}

function Steps({ value, change }: MannerFormProps) {
  const t = useText();
  const german = useLanguage() === 'de';
  const all = groupsOf(value, 'steps');
  return (
    <section className={classes.section} aria-label={t.levels.steps}>
      <h3 className={classes.title}>{t.levels.steps}</h3>
      <p className={classes.hint}>{t.levels.stepsHint}</p>
      {clocks.map((clock) => (
        <div key={clock} className={classes.step}>
          <span>{t.levels.clocks[clock]}</span>
          <Entry
            label={`${t.levels.steps}: ${t.levels.clocks[clock]}`}
            value={stepsShown(
              all.filter((one) => textOf(one, 'clock') === clock).flatMap((one) => textsOf(one, 'at')),
              german,
            )}
            wrong={t.levels.stepsBad}
            commit={(text) => {
              const at = stepsOf(text);
              if (at === null) return false;
              change((now) => {
                const others = groupsOf(now, 'steps').filter((one) => textOf(one, 'clock') !== clock);
                return withValue(now, 'steps', at.length === 0 ? others : [...others, { clock, at }]);
              });
              return true;
            }}
          />
        </div>
      ))}
    </section>
  );
}

function Agreements({ value, change }: MannerFormProps) {
  const t = useText();
  const german = useLanguage() === 'de';
  const priorities = choicesOf(useMeta(), 'incident', 'priority');
  const files = useQuery(queries.config()).data?.files ?? [];
  const teams = useQuery(queries.recordPage(['team'], { view: 'all', sort: 'title' }, 0, teamsMax)).data?.rows ?? [];
  const calendars = files
    .filter((file) => file.path.startsWith('calendars/'))
    .map((file) => file.path.replace(/^calendars\/|\.yaml$/g, ''));
  const agreed = groupsOf(value, 'agreements');
  const free = teams.map((team) => team.title).filter((title) => !agreed.some((one) => textOf(one, 'team') === title));
  const edit = (at: number, name: string, next: unknown) => {
    change((now) => {
      const all = groupsOf(now, 'agreements');
      return { ...now, agreements: replaced(all, at, withValue(all[at] ?? {}, name, next)) };
    });
  };
  return (
    <section className={classes.section} aria-label={t.levels.agreements}>
      <h3 className={classes.title}>{t.levels.agreements}</h3>
      <p className={classes.hint}>{t.levels.agreementsHint}</p>
      {agreed.map((one, i) => {
        const team = textOf(one, 'team');
        return (
          <div key={`${team}-${String(i)}`} className={classes.agreement}>
            <span className="ellipsis" title={team}>
              {team}
            </span>
            <Entry
              label={`${t.levels.within}: ${team}`}
              value={targetShown(textOf(one, 'within'), german)}
              wrong={t.levels.targetBad}
              commit={(text) => {
                const written = targetOf(text);
                if (written === null || written === '') return false;
                edit(i, 'within', written);
                return true;
              }}
            />
            <Select
              size="xs"
              aria-label={`${t.levels.calendar}: ${team}`}
              allowDeselect={false}
              value={textOf(one, 'calendar')}
              data={[{ value: '', label: t.levels.always }, ...calendars]}
              onChange={(next) => {
                edit(i, 'calendar', next ?? '');
              }}
            />
            <MultiSelect
              size="xs"
              aria-label={`${t.levels.priorities}: ${team}`}
              placeholder={textsOf(one, 'priorities').length === 0 ? t.levels.allPriorities : ''}
              value={textsOf(one, 'priorities')}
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
                change((now) =>
                  withValue(
                    now,
                    'agreements',
                    groupsOf(now, 'agreements').filter((_one, at) => at !== i),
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
          data={[...new Set(free)]}
          onChange={(team) => {
            if (team !== null)
              change((now) => ({ ...now, agreements: [...groupsOf(now, 'agreements'), { team, within: '8 hours' }] }));
          }}
        />
      </div>
    </section>
  );
}
