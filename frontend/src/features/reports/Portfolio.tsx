import { useQuery } from '@tanstack/react-query';
import { reportQueries } from '@/bridge/reports';
import { useLanguage, useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import { MetricTable } from '@/entities/reports/MetricTable';
import { StatusLight } from '@/entities/reports/StatusLight';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { NewButton } from '@/records/page/NewButton';
import { Loaded } from '@/ui/states';
import classes from './reports.module.css';
import { ReportsNav } from './ReportsNav';

/** Shows the service portfolio by stage, and each team's capacity against the effort of live and planned services. */
export function PortfolioScreen() {
  const t = useText();
  const language = useLanguage();
  const messages = t.reports;
  const query = useQuery(reportQueries.portfolio(language));
  const fact = (name: string, value: string) => value !== '' && `${name}: ${t.term(value)}`;
  const headings = [t.fields.capacity_hours, t.serviceStages.live, t.serviceStages.pipeline, messages.free];
  return (
    <AreaPage title={messages.portfolio} nav={<ReportsNav />} actions={<NewButton kind="service" />}>
      <Loaded query={query}>
        {({ stages, teams }) => (
          <>
            <Section title={messages.capacity} hint={messages.capacityHint}>
              {teams.length > 0 && (
                <MetricTable
                  label={t.fields.capacity_hours}
                  columns={[{ label: t.fields.team }, ...headings.map((label) => ({ label, numeric: true as const }))]}
                  rows={teams.map(({ team, capacity, live, pipeline }) => ({
                    key: team.id,
                    cells: [
                      <RecordLink key="team" record={team} />,
                      capacity,
                      live,
                      pipeline,
                      <StatusLight
                        key="free"
                        status={capacity < live + pipeline ? 'red' : 'green'}
                        label={String(capacity - live - pipeline)}
                      />,
                    ],
                  }))}
                />
              )}
            </Section>
            <Section title={messages.servicesByStage}>
              <div className={classes.stages}>
                {stages.map(({ label, services }) => (
                  <div key={label}>
                    <Section title={t.term(label)} hint={services.length}>
                      {services.map(({ service, value, risk, cost, effort }) => (
                        <div key={service.id} className={classes.tile}>
                          <RecordLink record={service} />
                          <div className={classes.small}>
                            {[
                              fact(messages.value, value),
                              fact(messages.risk, risk),
                              fact(messages.yearCost, cost),
                              effort > 0 && messages.hours({ hours: effort }),
                            ]
                              .filter(Boolean)
                              .join(' · ')}
                          </div>
                        </div>
                      ))}
                    </Section>
                  </div>
                ))}
              </div>
            </Section>
          </>
        )}
      </Loaded>
    </AreaPage>
  );
}
