import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { governanceQueries } from '@/bridge/governance';
import { formatAmount } from '@/lib/money';
import { UnconvertedAmounts } from '@/records/UnconvertedAmounts';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { MetricSummary } from '@/entities/reports/MetricSummary';
import { Table } from '@/ui/Table';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { fieldNamed } from '@/records/page/RecordPage';
import { AddRecordButton } from '@/records/form/AddRecordButton';
import { RiskBand } from './RiskBand';

/**
 * Shows a risk's inherent and residual level, and compares its treatment options with doing nothing by cost and residual risk. The user can
 * add an option, and choose one or clear the choice.
 */
export function RiskAlternatives({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const risk = useQuery(governanceQueries.risk(record.id)).data;
  const field = fieldNamed(record, 'chosen_alternative');
  if (risk === undefined || field === undefined) return null;
  const { alternatives = [], currency } = risk;
  const costs = alternatives.flatMap(({ yearly }) => yearly ?? []);
  const rows = alternatives.map(({ record: alternative, cost, yearly, left, chosen, currency: costCurrency }, i) => ({
    key: alternative.id,
    cells: [
      <div key="name">
        {i === 0 ? t.governance.doNothing : <RecordLink record={alternative}>{alternative.title}</RecordLink>}
        {costs.length > 1 && yearly === Math.min(...costs) && <span className="muted"> · {t.governance.cheapest}</span>}
      </div>,
      formatAmount(cost, language, costCurrency),
      yearly === null ? '–' : formatAmount(yearly, language, currency),
      <RiskBand key="left" exposure={left} />,
      i > 0 && (
        <Button
          key="choose"
          size="compact-xs"
          variant={chosen ? 'filled' : 'default'}
          aria-pressed={chosen}
          onClick={() => void edits.setField(field, field, chosen ? null : alternative.id)}
        >
          {chosen ? t.governance.chosen : t.governance.choose}
        </Button>
      ),
    ],
  }));
  return (
    <>
      <MetricSummary
        metrics={[
          { label: t.governance.inherentRisk, value: <RiskBand exposure={risk.before} /> },
          { label: t.governance.residualRisk, value: <RiskBand exposure={risk.now} /> },
        ]}
      />
      <Section
        title={t.governance.alternatives}
        action={
          <AddRecordButton
            kind="risk_alternative"
            to={record.id}
            initial={{ of_risk: record.id }}
            hint={t.governance.alternativeHint}
            fields={['title', 'alternative_cost', 'currency', 'likelihood', 'risk_impact', 'risk_loss', 'risk_rate']}
          />
        }
      >
        <UnconvertedAmounts amounts={risk.leftOut} />
        <Table
          scrollable
          label={t.governance.decision}
          rows={rows}
          columns={[
            { label: t.fields.title },
            { label: t.fields.alternative_cost, numeric: true },
            { label: t.governance.yearly, numeric: true },
            { label: t.governance.remainingRisk },
            { label: t.governance.decision },
          ]}
        />
      </Section>
    </>
  );
}
