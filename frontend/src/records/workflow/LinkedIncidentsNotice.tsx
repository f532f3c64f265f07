import { Checkbox } from '@mantine/core';
import type { ProblemFixEffect } from '@/bridge/api.gen';
import type { Values } from '@/bridge/types';
import { useText } from '@/state/language';
import { isFieldApplicable } from '@/state/fieldConditions';
import classes from './LinkedIncidentsNotice.module.css';
import { numberOf } from '../links';

interface LinkedIncidentsNoticeProps {
  effect: ProblemFixEffect;
  values: Values;
  /** the ids of the incidents that are resolved with the problem */
  included: string[];
  onChange: (included: string[]) => void;
}

/**
 * Lets the user choose which open incidents are resolved with a problem, and shows whose requesters will read the resolution. Hidden
 * unless the transition form's `values` meet the effect's conditions.
 */
export function LinkedIncidentsNotice({ effect, values, included, onChange }: LinkedIncidentsNoticeProps) {
  const t = useText();
  if (!isFieldApplicable(effect.when, values)) return null;
  const choices = [...effect.solved, ...effect.optional];
  const others = effect.open.filter(({ id }) => !choices.some(({ incident }) => incident.id === id));
  return (
    <div className={classes.freed}>
      {choices.length > 0 && (
        <Checkbox.Group label={t.problems.alsoResolved} value={included} onChange={onChange}>
          <ul>
            {choices.map(({ incident, caller }) => (
              <li key={incident.id}>
                <Checkbox size="xs" className="num" value={incident.id} label={numberOf(incident)} />
                <span className="ellipsis">{incident.title}</span>
                <span>{caller}</span>
              </li>
            ))}
          </ul>
        </Checkbox.Group>
      )}
      {others.length > 0 && (
        <section>
          <p className="muted">{t.problems.staysOpen}</p>
          <ul>
            {others.map((incident) => (
              <li key={incident.id}>
                <span className="num muted">{numberOf(incident)}</span>
                <span className="ellipsis">{incident.title}</span>
                <span className="faint">{t.term(incident.statusLabel ?? '')}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {included.length < choices.length + others.length && <p className="muted">{t.problems.assigneesTold}</p>}
    </div>
  );
}
