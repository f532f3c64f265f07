import { useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { useKind } from '@/records/kinds';

/** Navigates between contracts, licences, suppliers and renewals. */
export function ContractNav() {
  const t = useText();
  const kinds = [useKind('contract'), useKind('licence'), useKind('supplier')];
  const links = [
    ...kinds.map(({ list, texts }) => ({ to: list.to, label: texts(t).plural })),
    { to: '/contracts/endings', label: t.contracts.expiring },
  ];
  return <AreaNav label={t.contracts.contractsWith} links={links} />;
}
