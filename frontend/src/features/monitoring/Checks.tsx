import { Button, Group } from '@mantine/core';
import { IconAlertTriangle, IconCheck, IconCircleX, IconClock } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { SiteCheckResult } from '@/bridge/api.gen';
import { monitoringQueries } from '@/bridge/monitoring';
import { formatDate } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { AreaPage } from '@/ui/area';
import shared from '@/ui/area.module.css';
import type { SectionProps } from '@/records/feature';
import { mayCreate, useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { Empty, Loaded } from '@/ui/states';
import { ResponseTimeChart } from './ResponseTimeChart';
import { MonitoringNav } from './MonitoringNav';

/** Lists all monitoring checks with their latest results, failing ones first, and offers to create one. */
export function ChecksScreen() {
  const t = useText();
  const kind = useKind('check');
  const query = useQuery(monitoringQueries.checks());
  const paging = useShowMore(query.data?.checks ?? [], 50);
  const actions = mayCreate(kind) && (
    <Button component={Link} to="/monitoring/checks/new">
      {t.monitoring.newCheck}
    </Button>
  );
  return (
    <AreaPage title={kind.texts(t).plural} actions={actions} nav={<MonitoringNav />}>
      <Loaded query={query}>
        {() =>
          paging.all === 0 ? (
            <Empty icon={kind.icon} title={t.monitoring.noChecks} hint={t.monitoring.noChecksHint} />
          ) : (
            <Section title={t.monitoring.results} hint={t.monitoring.resultsHint}>
              <ul className={shared.lines}>
                {paging.shown.map(({ check, target, sites }) => (
                  <li key={check.id}>
                    <div className={shared.wide}>
                      <RecordLink record={check} />
                      <div className="muted">{target}</div>
                    </div>
                    <div className={shared.wide}>
                      <SiteResults sites={sites} />
                    </div>
                  </li>
                ))}
              </ul>
              <ShowMore state={paging} />
            </Section>
          )
        }
      </Loaded>
    </AreaPage>
  );
}

/** Shows the latest results of one check. */
export function CheckResults({ record }: SectionProps) {
  const t = useText();
  const found = useQuery(monitoringQueries.checks()).data?.checks.find(({ check }) => check.id === record.id);
  if (found === undefined) return null;
  return (
    <Section title={t.monitoring.results} hint={t.monitoring.resultsHint}>
      <SiteResults sites={found.sites} />
    </Section>
  );
}

const outcomeBadges = {
  passed: { tone: 'good', icon: IconCheck },
  failed: { tone: 'bad', icon: IconCircleX },
  unknown: { tone: 'risk', icon: IconAlertTriangle },
  stale: { tone: 'idle', icon: IconClock },
} as const;

/** Shows a check's latest result at each site: outcome, response time chart, failure reason and certificate expiry. */
function SiteResults({ sites }: { sites: readonly SiteCheckResult[] }) {
  const t = useText();
  const language = useLanguage();
  if (sites.length === 0) return <span className="muted">{t.monitoring.notYet}</span>;
  return sites.map(({ site, outcome, why, at, took, certificate, hours }) => (
    <div key={site}>
      <Group gap="sm">
        <span className="num muted">{site}</span>
        <ResponseTimeChart hours={hours} />
        <ToneBadge {...outcomeBadges[outcome]} label={t.monitoring.outcomes[outcome]} />
        <span className="muted">
          <RelativeTime at={at} />
        </span>
      </Group>
      <div className="muted">
        {why === '' ? t.durations.short.milliseconds({ milliseconds: took }) : why}
        {certificate !== undefined &&
          ` · ${t.monitoring.certificate({ date: formatDate(new Date(certificate), language) })}`}
      </div>
    </div>
  ));
}
