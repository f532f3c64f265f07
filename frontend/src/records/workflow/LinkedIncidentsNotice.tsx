import type { ProblemFixEffect } from '@/bridge/api.gen';
import type { Values } from '@/bridge/types';
import { useText } from '@/state/language';
import { isFieldApplicable } from '@/state/fieldConditions';
import classes from './LinkedIncidentsNotice.module.css';
import { numberOf } from '../links';

/**
 * Previews what resolving a problem does to its open incidents: which are resolved with it, whose requesters will read
 * the resolution, and which stay open. Hidden unless the transition form's `values` meet the effect's conditions.
 */
export function LinkedIncidentsNotice({ effect, values }: { effect: ProblemFixEffect; values: Values }) {
  const t = useText();
  if (!isFieldApplicable(effect.when, values)) return null;
  return (
    <div className={classes.freed}>
      {effect.solved.length > 0 && (
        <section>
          <p className="muted">{t.problems.alsoResolved}</p>
          <ul>
            {effect.solved.map(({ incident, caller }) => (
              <li key={incident.id}>
                <span className="num muted">{numberOf(incident)}</span>
                <span className="ellipsis">{incident.title}</span>
                <span>{caller}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
      {effect.open.length > 0 && (
        <section>
          <p className="muted">{t.problems.staysOpen}</p>
          <ul>
            {effect.open.map((incident) => (
              <li key={incident.id}>
                <span className="num muted">{numberOf(incident)}</span>
                <span className="ellipsis">{incident.title}</span>
                <span className="faint">{t.term(incident.statusLabel ?? '')}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}
