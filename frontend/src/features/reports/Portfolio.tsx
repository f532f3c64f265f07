import { useQuery } from '@tanstack/react-query';
import { reportQueries } from '@/bridge/reports';
import { useLanguage, useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import { FigureTable } from '@/entities/reports/MetricTable';
import { Light } from '@/entities/reports/StatusLight';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { NewButton } from '@/records/page/NewButton';
import { Loaded } from '@/ui/states';
import classes from './reports.module.css';
import { Ways } from './ReportsNav';

export function PortfolioScreen() {
  const t = useText();
  const language = useLanguage();
  const words = t.figures;
  const query = useQuery(reportQueries.portfolio(language));
  const fact = (name: string, value: string) => value !== '' && `${name}: ${t.common.word(value)}`;
  const headings = [t.fields.capacity_hours, t.common.word('Live'), t.common.word('Pipeline'), words.free];
  return (
    <AreaPage title={words.portfolio} ways={<Ways />} actions={<NewButton of="service" />}>
      <Loaded query={query}>
        {({ stages, teams }) => (
          <>
            <Section title={words.capacity} hint={words.capacityHint}>
              {teams.length > 0 && (
                <FigureTable
                  label={t.fields.capacity_hours}
                  columns={[{ label: t.fields.team }, ...headings.map((label) => ({ label, figure: true as const }))]}
                  rows={teams.map(({ team, capacity, live, pipeline }) => ({
                    key: team.id,
                    cells: [
                      <RecordLink key="team" record={team} />,
                      capacity,
                      live,
                      pipeline,
                      <Light
                        key="free"
                        is={capacity < live + pipeline ? 'red' : 'green'}
                        label={String(capacity - live - pipeline)}
                      />,
                    ],
                  }))}
                />
              )}
            </Section>
            <div className={classes.stages}>
              {stages.map(({ label, services }) => (
                <div key={label}>
                  <Section title={t.common.word(label)} hint={services.length}>
                    {services.map(({ service, value, risk, cost, effort }) => (
                      <div key={service.id} className={classes.tile}>
                        <RecordLink record={service} />
                        <div className={classes.small}>
                          {[
                            fact(words.value, value),
                            fact(words.risk, risk),
                            fact(words.yearCost, cost),
                            effort > 0 && words.hours(effort),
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
          </>
        )}
      </Loaded>
    </AreaPage>
  );
}
