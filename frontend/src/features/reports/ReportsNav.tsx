import { useLanguage, useText } from '@/state/language';
import { AreaWays } from '@/ui/area';
import { useKind } from '@/records/kinds';

export const explore = '/figures/explore';

export function Ways() {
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
    <AreaWays
      label={t.figures.title}
      ways={[
        { to: '/figures', label: t.figures.dashboards },
        { to: explore, label: t.figures.explore },
        ...kinds.map(({ list, many }) => ({ to: list.to, label: many[language] })),
        { to: '/figures/money', label: t.figures.money },
        { to: '/figures/portfolio', label: t.figures.portfolio },
      ]}
    />
  );
}
