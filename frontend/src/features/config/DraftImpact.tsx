import { Button } from '@mantine/core';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { queries } from '@/bridge/queries';
import { useLanguage, useText } from '@/state/language';
import { Ago } from '@/ui/RelativeTime';
import classes from './sla.module.css';

interface EffectsProps {
  path?: string;
  text?: string;
  /** the file has mistakes */
  wrong: boolean;
  /** what the file still lacks, in words; it is one that was only begun */
  lacks?: string;
  /** whether that is known of the text as it is now */
  settled?: boolean;
}

/** What the draft would change for open tickets, with one file as it is typed. */
export function Effects({ path = '', text = '', wrong, lacks = '', settled = true }: EffectsProps) {
  const t = useText();
  const state = useQuery(queries.config());
  const broken = wrong || (state.data?.problems ?? []).some((problem) => problem.file !== path);
  // Looking at all takes a while, so it holds for the text that it was asked for.
  const [allFor, setAllFor] = useState<string | null>(null);
  const query = useQuery({
    ...queries.configEffects(state.data?.commit ?? '', path, text, allFor === text),
    enabled: settled && !broken && state.data !== undefined,
    placeholderData: keepPreviousData,
    gcTime: 60_000,
    retry: false,
  });
  const effects = query.data;
  const past = effects?.past;
  const language = useLanguage();
  const examples = effects?.examples ?? [];
  return (
    <section className={classes.section} aria-label={t.levels.effects}>
      <h3 className={classes.title}>{t.levels.effects}</h3>
      {lacks !== '' && <p className={classes.hint}>{lacks}</p>}
      {lacks === '' && (broken || query.isError) && <p className={classes.hint}>{t.levels.effectsWrong}</p>}
      {effects !== undefined && !broken && (
        <p role="status">
          {effects.earlier + effects.later === 0
            ? t.levels.effectsNone(effects.tickets)
            : t.levels.effectsSome(effects.earlier, effects.later)}{' '}
          {effects.overdue > 0 && <b className={classes.overdue}>{t.levels.effectsOverdue(effects.overdue)}</b>}{' '}
          {effects.left > 0 && t.levels.effectsLeft(effects.left)}
        </p>
      )}
      {past?.kept !== undefined && past.would !== undefined && !broken && (
        <p>{t.figures.past(past.tickets, past.kept.toLocaleString(language), past.would.toLocaleString(language))}</p>
      )}
      {effects !== undefined && effects.left + (past?.left ?? 0) > 0 && !broken && (
        <div className={classes.actions}>
          <Button
            size="compact-xs"
            variant="default"
            loading={query.isFetching}
            onClick={() => {
              setAllFor(text);
            }}
          >
            {t.levels.lookAtAll(effects.tickets + effects.left + (past?.tickets ?? 0) + (past?.left ?? 0))}
          </Button>
        </div>
      )}
      {examples.length > 0 && !broken && (
        <table className={classes.table}>
          <thead>
            <tr>
              <th scope="col">{t.tickets.titleColumn}</th>
              <th scope="col">{t.levels.now}</th>
              <th scope="col">{t.levels.then}</th>
            </tr>
          </thead>
          <tbody>
            {examples.map((one) => (
              <tr key={one.id}>
                <td>
                  <span className="faint">{one.number}</span> {one.title}
                </td>
                <td>{one.before === null ? t.levels.never : <Ago at={one.before} />}</td>
                <td>{one.after === null ? t.levels.never : <Ago at={one.after} />}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}
