import { IconBellRinging, IconCheck } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { monitoringQueries } from '@/bridge/monitoring';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';

/**
 * Lists an incident's monitoring alerts with their severity, times and status, the counts of firing and cleared alerts, and a link to the
 * full list. Renders nothing if there are none.
 */
export function Alerts({ id }: { id: string }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const { alerts = [], firing = 0, cleared = 0, unlisted = 0 } = useQuery(monitoringQueries.alertsOf(id)).data ?? {};
  const time = (at: string) => formatClockTime(new Date(at), now, language);
  if (alerts.length === 0) return null;
  return (
    <Section
      title={t.monitoring.alerts}
      hint={[t.monitoring.tally({ firing, cleared }), unlisted > 0 && t.monitoring.unlisted({ count: unlisted })]
        .filter(Boolean)
        .join(', ')}
      action={
        <Link to="/monitoring" search={{ view: 'all', filter: `of_incident:${id}` }}>
          {t.monitoring.all}
        </Link>
      }
    >
      <ul className={shared.lines}>
        {alerts.map(({ alert, severity, count, start, end }) => (
          <li key={alert.id}>
            <div className={shared.wide}>
              <RecordLink record={alert} />
              <div className="muted">
                {[
                  t.term(severity),
                  end === undefined ? t.continuity.since({ time: time(start) }) : `${time(start)} – ${time(end)}`,
                  count > 1 && t.monitoring.times({ count }),
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </div>
            </div>
            <ToneBadge
              tone={end === undefined ? 'bad' : 'good'}
              icon={end === undefined ? IconBellRinging : IconCheck}
              label={t.term(alert.statusLabel ?? '')}
            />
          </li>
        ))}
      </ul>
    </Section>
  );
}
