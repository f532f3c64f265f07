import { explorerPath } from '@/bridge/reports';
import { useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { useKind } from '@/records/kinds';

export { explorerPath };

const parents = {
  '/figures/measurements': '/figures/targets',
  '/figures/budgets': '/figures/money',
  '/figures/expenses': '/figures/money',
  '/figures/rates': '/figures/money',
  '/figures/hourly-rates': '/figures/money',
};

/** Navigates between the reporting screens, such as dashboards, finance and the portfolio. */
export function ReportsNav() {
  const t = useText();
  const kinds = [
    useKind('service_target'),
    useKind('report'),
    useKind('improvement'),
    useKind('customer'),
    useKind('service_review'),
  ];
  return (
    <AreaNav
      label={t.reports.title}
      parents={parents}
      links={[
        { to: '/figures', label: t.reports.dashboards },
        { to: explorerPath, label: t.reportBuilder.title },
        ...kinds.map(({ list, texts }) => ({ to: list.to, label: texts(t).plural })),
        { to: '/figures/money', label: t.reports.finance },
        { to: '/figures/portfolio', label: t.reports.portfolio },
        { to: '/figures/suggestions', label: t.routing.accuracyTab },
      ]}
    />
  );
}
