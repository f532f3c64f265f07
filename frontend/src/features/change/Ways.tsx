import { Link } from '@tanstack/react-router';
import { useText } from '@/state/language';

/** From the list of changes to their timeline. */
export function ToSchedule() {
  const t = useText();
  return (
    <Link to="/changes/schedule" className="muted">
      {t.changes.toSchedule}
    </Link>
  );
}
