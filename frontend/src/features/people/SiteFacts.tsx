import { IconAlertTriangle, IconCircleCheck } from '@tabler/icons-react';
import { Link } from '@tanstack/react-router';
import type { SiteState } from '@/bridge/api.gen';
import { formatLocale } from '@/lib/i18n/languages';
import { RecordLink } from '@/records/links';
import { useLanguage, useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import { RelativeTime } from '@/ui/RelativeTime';
import classes from './sites.module.css';

export const ticketViews = ['open', 'unassigned', 'overdue'] as const;

/** The number of a site's tickets in a view, as a link to their list. */
export function TicketCount({ site, view }: { site: SiteState; view: (typeof ticketViews)[number] }) {
  const t = useText();
  const count = site[view].toLocaleString(formatLocale(useLanguage()));
  if (!site.synced) return <span title={t.sites.notSynced}>–</span>;
  return (
    <Link
      to="/tickets"
      search={{ view, site: site.code }}
      aria-label={`${site.name}, ${t.sites.views[view]}: ${count}`}
      data-late={view === 'overdue' && site.overdue > 0}
      className={classes.count ?? ''}
    >
      {count}
    </Link>
  );
}

/** Says whether a site has an outage, and links to each. */
export function SiteOutages({ site }: { site: SiteState }) {
  const t = useText();
  if (site.closed) return <span className="muted">{t.sites.closed}</span>;
  if (site.outages.length === 0) return <ToneBadge tone="good" icon={IconCircleCheck} label={t.sites.noOutage} />;
  return (
    <span className={classes.outages}>
      <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.sites.outage} />
      {site.outages.map((outage) => (
        <RecordLink key={`${outage.id} ${outage.title}`} record={outage}>
          {outage.title}
        </RecordLink>
      ))}
    </span>
  );
}

export function LastSync({ site }: { site: SiteState }) {
  const t = useText();
  if (site.here) return <span className="muted">{t.sites.here}</span>;
  if (site.lastSync !== undefined) return <RelativeTime at={site.lastSync} />;
  return <span className="muted">{site.devices === 0 ? t.sites.noDevices : t.sites.syncUnknown}</span>;
}
