import { useLanguage, useText } from '@/state/language';
import { AreaWays } from '@/ui/area';
import { useKind } from '@/records/kinds';

/** From each of these lists to the others, which belong together. */
export function Ways() {
  const t = useText();
  const language = useLanguage();
  const kinds = [useKind('contract'), useKind('licence'), useKind('supplier')];
  const ways = [
    ...kinds.map(({ list, many }) => ({ to: list.to, label: many[language] })),
    { to: '/contracts/endings', label: t.contracts.endings },
  ];
  return <AreaWays label={t.contracts.contractsWith} ways={ways} />;
}
