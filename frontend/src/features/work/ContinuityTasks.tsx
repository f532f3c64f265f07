import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { continuityQueries } from '@/bridge/continuity';
import { inBrowserSession } from '@/lib/browserSession';
import { formatDate } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { ConfirmContact } from '@/entities/continuity/ConfirmContact';
import shared from '@/ui/area.module.css';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';

/** Lists the user's continuity tasks: exercises due, contact details to confirm and problems with this device's emergency pack. */
export function ContinuityTasks() {
  const t = useText();
  const language = useLanguage();
  const { exercises = [], confirm, pack: devicePack } = useQuery(continuityQueries.active()).data ?? {};
  const pack = inBrowserSession() ? undefined : devicePack;
  if (exercises.length === 0 && confirm === undefined && pack === undefined) return null;
  return (
    <Section title={t.continuity.title}>
      {confirm !== undefined && <ConfirmContact contact={confirm} />}
      <ul className={shared.lines}>
        {exercises.map(({ plan, due }) => (
          <li key={plan.id}>
            <RecordLink record={plan} className={shared.wide ?? ''} />
            <span className="muted">{t.continuity.due({ date: formatDate(new Date(due), language) })}</span>
          </li>
        ))}
        {pack !== undefined && (
          <li>
            <Link to="/continuity/pack">{pack}</Link>
          </li>
        )}
      </ul>
    </Section>
  );
}
