import { useQuery } from '@tanstack/react-query';
import { RecordLink } from '@/records/links';
import { NewButton } from '@/records/page/NewButton';
import { useText } from '@/state/language';
import { Page } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
import { LastSync, SiteOutages, TicketCount, ticketViews } from './SiteFacts';
import { siteQueries } from './siteQueries';

/** Shows all sites with their open work, outages and last sync. Those with an outage come first. */
export function SitesScreen() {
  const t = useText();
  const query = useQuery(siteQueries.overview());
  return (
    <Page title={t.kinds.site.plural} actions={<NewButton kind="site" />}>
      <Loaded query={query}>
        {({ sites }) => (
          <Table
            label={t.kinds.site.plural}
            scrollable
            columns={[
              { label: t.tickets.site, rowHeader: true },
              { label: t.sites.state },
              ...ticketViews.map((view) => ({ label: t.sites.views[view], numeric: true as const })),
              { label: t.term('Default team') },
              { label: t.sites.lastSync },
            ]}
            rows={sites
              .toSorted((a, b) => +a.closed - +b.closed || Math.sign(b.outages.length) - Math.sign(a.outages.length))
              .map((site) => ({
                key: site.id,
                cells: [
                  <RecordLink key="name" record={{ id: site.id, kind: 'site', title: site.name }}>
                    {site.name} <span className="muted">{site.code}</span>
                  </RecordLink>,
                  <SiteOutages key="state" site={site} />,
                  ...ticketViews.map((view) => <TicketCount key={view} site={site} view={view} />),
                  site.team?.title,
                  <LastSync key="sync" site={site} />,
                ],
              }))}
          />
        )}
      </Loaded>
    </Page>
  );
}
