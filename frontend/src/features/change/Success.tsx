import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import { useLanguage, useText } from '@/state/language';
import { useKind } from '@/ui/kinds';
import classes from './change.module.css';

/** From the list of changes to what belongs with it, and how they went lately. */
export function Ways() {
  const t = useText();
  const language = useLanguage();
  const kinds = [useKind('meeting'), useKind('release')];
  const { data } = useQuery(queries.changeSuccess());
  return (
    <div className={classes.ways}>
      <Link to="/changes/schedule">{t.changes.toSchedule}</Link>
      {kinds.map((kind) => (
        <Link key={kind.kind} to={kind.list.to}>
          {kind.many[language]}
        </Link>
      ))}
      {data !== undefined && data.done > 0 && (
        <span className="muted" title={t.changes.successHint}>
          {t.changes.success(data.successful, data.done)}
        </span>
      )}
    </div>
  );
}
