import { Progress } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { PortfolioStage, TeamLoad } from '@/bridge/api.gen';
import { reportQueries, toSearch } from '@/bridge/reports';
import { useLanguage, useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import { Table } from '@/ui/Table';
import { StatusLight } from '@/entities/reports/StatusLight';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { NewButton } from '@/records/page/NewButton';
import { Loaded } from '@/ui/states';
import classes from './finance.module.css';
import { explorerPath, ReportsNav } from './ReportsNav';

const riskLights: Partial<Record<string, 'red' | 'amber' | 'green'>> = { high: 'red', medium: 'amber', low: 'green' };

/** Shows the service portfolio by stage, and each team's capacity against the effort of live and planned services. */
export function PortfolioScreen() {
  const t = useText();
  const query = useQuery(reportQueries.portfolio(useLanguage()));
  return (
    <AreaPage title={t.reports.portfolio} nav={<ReportsNav />} actions={<NewButton kind="service" />}>
      <Loaded query={query}>
        {({ stages, teams }) => (
          <>
            <Section title={t.reports.capacity} hint={t.reports.capacityHint}>
              {teams.length > 0 && <CapacityTable teams={teams} />}
            </Section>
            {stages.map((stage) => stage.services.length > 0 && <Stage key={stage.label} stage={stage} />)}
          </>
        )}
      </Loaded>
    </AreaPage>
  );
}

function CapacityTable({ teams }: { teams: readonly TeamLoad[] }) {
  const t = useText();
  const headings = [
    t.fields.capacity_hours,
    ...[t.serviceStages.live, t.serviceStages.pipeline, t.reports.free].map((label) => t.finance.inHours({ label })),
  ];
  return (
    <Table
      scrollable
      label={t.fields.capacity_hours}
      columns={[
        { label: t.fields.team },
        { label: t.finance.utilisation },
        ...headings.map((label) => ({ label, numeric: true as const })),
      ]}
      rows={teams.map(({ team, capacity, live, pipeline }) => {
        const free = capacity - live - pipeline;
        const percent = Math.round((100 * (live + pipeline)) / capacity);
        return {
          key: team.id,
          cells: [
            <RecordLink key="team" record={team} />,
            capacity <= 0 ? (
              '–'
            ) : (
              <div key="utilisation" className={classes.utilisation}>
                <Progress
                  aria-hidden
                  w={120}
                  value={Math.min(percent, 100)}
                  color={free < 0 ? 'var(--hf-bad)' : 'var(--hf-accent)'}
                />
                {t.finance.percent({ percent })}
              </div>
            ),
            capacity,
            live,
            pipeline,
            <StatusLight key="free" status={free < 0 ? 'red' : 'green'} label={String(free)} />,
          ],
        };
      })}
    />
  );
}

/** Lists the services of one lifecycle stage with their value, risk, effort and cost. */
function Stage({ stage }: { stage: PortfolioStage }) {
  const t = useText();
  return (
    <Section title={t.term(stage.label)} hint={stage.services.length}>
      <div className={classes.stage}>
        <Table
          scrollable
          label={t.finance.servicesIn({ stage: t.term(stage.label) })}
          columns={[
            ...[t.fields.service, t.fields.team, t.reports.value, t.reports.risk].map((label) => ({ label })),
            { label: t.finance.effort, numeric: true },
            { label: t.reports.yearCost, numeric: true },
          ]}
          rows={stage.services.map(({ service, team, value, risk, riskKey, cost, effort }) => ({
            key: service.id,
            cells: [
              <RecordLink key="service" record={service} />,
              team ? <RecordLink key="team" record={team} /> : '–',
              value === '' ? '–' : t.term(value),
              risk === '' ? (
                '–'
              ) : (
                <StatusLight key="risk" status={riskLights[riskKey] ?? 'none'} label={t.term(risk)} />
              ),
              effort || '–',
              cost === '' ? (
                '–'
              ) : (
                <Link
                  key="cost"
                  to={explorerPath}
                  search={toSearch({ figure: 'cost', by: 'category', period: '12m', where: [`service=${service.id}`] })}
                >
                  {cost}
                </Link>
              ),
            ],
          }))}
        />
      </div>
    </Section>
  );
}
