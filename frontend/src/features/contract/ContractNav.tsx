import { useLanguage, useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { useKind } from '@/records/kinds';

/** Navigates between contracts, licences, suppliers and renewals. */
export function ContractNav() {
  const t = useText();
  const language = useLanguage();
  const kinds = [useKind('contract'), useKind('licence'), useKind('supplier')];
  const links = [
    ...kinds.map(({ list, plural }) => ({ to: list.to, label: plural[language] })),
    { to: '/contracts/endings', label: t.contracts.endings },
  ];
  return <AreaNav label={t.contracts.contractsWith} links={links} />;
}
