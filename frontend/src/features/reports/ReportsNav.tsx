import { explorerPath } from '@/bridge/reports';
import { useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { useKind } from '@/records/kinds';
import { useModule } from '@/state/modules';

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
  ].filter(({ isHidden }) => !isHidden);
  const hasFinance = useModule('finance');
  const hasReviews = useModule('service_reviews');
  return (
    <AreaNav
      label={t.reports.title}
      parents={parents}
      links={[
        { to: '/figures', label: t.reports.dashboards },
        { to: explorerPath, label: t.reportBuilder.title },
        ...kinds.map(({ list, texts }) => ({ to: list.to, label: texts(t).plural })),
        { to: '/figures/ratings', label: t.ratings.title },
        ...(hasFinance ? [{ to: '/figures/money', label: t.reports.finance }] : []),
        ...(hasReviews ? [{ to: '/figures/portfolio', label: t.reports.portfolio }] : []),
        { to: '/figures/suggestions', label: t.routing.accuracyTab },
      ]}
    />
  );
}
