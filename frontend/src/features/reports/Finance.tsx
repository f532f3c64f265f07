import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { reportQueries } from '@/bridge/reports';
import { formatAmount } from '@/lib/money';
import { useLanguage, useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import type { SectionProps } from '@/records/feature';
import { MetricTable } from '@/entities/reports/MetricTable';
import { StatusLight } from '@/entities/reports/StatusLight';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { NewButton } from '@/records/page/NewButton';
import { Loaded } from '@/ui/states';
import classes from './reports.module.css';
import { Tile } from './Tile';
import { explorerPath, ReportsNav } from './ReportsNav';
import { ListButton } from '@/records/page/ListButton';

const amounts = ['amount', 'due', 'actual', 'paid', 'forecast'] as const;

/** Shows all budgets against actual spending, and the costs and customer charges of the last 12 months. */
export function FinanceScreen() {
  const t = useText();
  return (
    <AreaPage
      title={t.reports.finance}
      nav={<ReportsNav />}
      actions={
        <>
          <ListButton kind="exchange_rate" />
          <ListButton kind="expense" />
          <ListButton kind="budget" />
          <NewButton kind="budget" primary />
        </>
      }
    >
      <Budgets />
      <Section title={t.reportPeriods.last12Months}>
        <div className={classes.tiles}>
          <Tile question={{ figure: 'cost', by: 'time', period: '12m' }} />
          <Tile question={{ figure: 'cost', by: 'service', period: '12m' }} />
          <Tile question={{ figure: 'charge', by: 'customer', period: '12m' }} />
        </div>
      </Section>
    </AreaPage>
  );
}

/**
 * Compares budgets with actual and forecast spending, flagging those whose forecast exceeds the budget. It shows all budgets, or only the
 * given record; each actual amount links to its costs by category.
 */
export function Budgets({ record }: Partial<SectionProps>) {
  const t = useText();
  const language = useLanguage();
  const messages = t.reports;
  const query = useQuery(reportQueries.budgets(language));
  return (
    <Section title={t.kinds.budget.plural} hint={query.data?.currency}>
      <Loaded query={query}>
        {({ budgets, notes = [] }) =>
          budgets.length === 0 ? (
            <p className="muted">{messages.noBudgets}</p>
          ) : (
            <>
              <MetricTable
                label={messages.spending.forecast}
                columns={[
                  { label: t.fields.title },
                  ...amounts.map((column) => ({ label: messages.spending[column], numeric: true as const })),
                  { label: t.fields.status },
                ]}
                rows={budgets
                  .filter(({ budget }) => (record?.id ?? budget.id) === budget.id)
                  .map((line) => ({
                    key: line.budget.id,
                    cells: [
                      <div key="title">
                        <RecordLink record={line.budget} />
                        <div className={classes.small}>
                          {line.service?.title} · {line.period}
                        </div>
                      </div>,
                      ...amounts.map((column) =>
                        column !== 'actual' ? (
                          formatAmount(line[column], language)
                        ) : (
                          <Link
                            key={column}
                            to={explorerPath}
                            search={{
                              figure: 'cost',
                              by: 'category',
                              from: line.from,
                              to: line.to,
                              where: `service=${line.service?.id ?? ''}`,
                            }}
                          >
                            {formatAmount(line.actual, language)}
                          </Link>
                        ),
                      ),
                      line.forecast > line.amount ? (
                        <StatusLight
                          key="status"
                          status="red"
                          label={messages.overBudget({ amount: formatAmount(line.forecast - line.amount, language) })}
                        />
                      ) : (
                        <StatusLight key="status" status="green" label={messages.withinBudget} />
                      ),
                    ],
                  }))}
              />
              <p className="muted">{notes.join(' ')}</p>
            </>
          )
        }
      </Loaded>
    </Section>
  );
}
