import { useLanguage, useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { useKind } from '@/records/kinds';

export const explorerPath = '/figures/explore';

/** Navigates between the reporting screens, from dashboards to finance and the portfolio. */
export function ReportsNav() {
  const t = useText();
  const language = useLanguage();
  const kinds = [
    useKind('service_target'),
    useKind('report'),
    useKind('improvement'),
    useKind('customer'),
    useKind('service_review'),
  ];
  return (
    <AreaNav
      label={t.figures.title}
      links={[
        { to: '/figures', label: t.figures.dashboards },
        { to: explorerPath, label: t.figures.explore },
        ...kinds.map(({ list, plural }) => ({ to: list.to, label: plural[language] })),
        { to: '/figures/money', label: t.figures.money },
        { to: '/figures/portfolio', label: t.figures.portfolio },
      ]}
    />
  );
}
