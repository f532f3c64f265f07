import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';

/** Shows how many recently completed changes were successful. */
export function SuccessRate() {
  const t = useText();
  const { data } = useQuery(queries.changeSuccess());
  if (data === undefined || data.done === 0) return null;
  return (
    <span className="muted" title={t.changes.successHint}>
      {t.changes.success({ successful: data.successful, total: data.done })}
    </span>
  );
}
