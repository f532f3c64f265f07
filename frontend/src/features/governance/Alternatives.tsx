import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { governanceQueries } from '@/bridge/governance';
import { amountText } from '@/lib/money';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Figures } from '@/entities/reports/MetricSummary';
import { FigureTable } from '@/entities/reports/MetricTable';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { fieldNamed } from '@/records/page/RecordPage';
import { Adding } from './AddRecordButton';
import { Band } from './RiskBand';

/** Compares the treatment options of a risk by cost and residual risk, and lets the user choose one. */
export function Alternatives({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const risk = useQuery(governanceQueries.risk(record.id)).data;
  const field = fieldNamed(record, 'chosen_alternative');
  if (risk === undefined || field === undefined) return null;
  const { alternatives = [], currency } = risk;
  const costs = alternatives.flatMap(({ yearly }) => yearly ?? []);
  const rows = alternatives.map(({ record: alternative, cost, yearly, left, chosen }, i) => ({
    key: alternative.id,
    cells: [
      <div key="name">
        {i === 0 ? t.governance.doNothing : <RecordLink record={alternative}>{alternative.title}</RecordLink>}
        {costs.length > 1 && yearly === Math.min(...costs) && <span className="muted"> · {t.governance.cheapest}</span>}
      </div>,
      amountText(cost, language, currency),
      yearly === null ? '–' : amountText(yearly, language, currency),
      <Band key="left" of={left} />,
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
      <Figures
        figures={[
          { label: t.governance.before, value: <Band of={risk.before} /> },
          { label: t.governance.now, value: <Band of={risk.now} /> },
        ]}
      />
      <Section
        title={t.governance.alternatives}
        action={
          <Adding
            of="risk_alternative"
            to={record.id}
            initial={{ of_risk: record.id }}
            hint={t.governance.alternativeHint}
            fields={['title', 'alternative_cost', 'likelihood', 'risk_impact', 'risk_loss', 'risk_rate']}
          />
        }
      >
        <FigureTable
          label={t.governance.decision}
          rows={rows}
          columns={[
            { label: t.fields.title },
            { label: t.fields.alternative_cost, figure: true },
            { label: t.governance.yearly, figure: true },
            { label: t.governance.left },
            { label: t.governance.decision },
          ]}
        />
      </Section>
    </>
  );
}
