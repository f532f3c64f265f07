import { useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { useKind } from '@/records/kinds';

/** The navigation between the change, schedule, CAB meeting and release screens. */
export function ChangeNav() {
  const t = useText();
  const changes = useKind('change');
  const others = [useKind('meeting'), useKind('release')];
  const links = [
    { to: changes.list.to, label: changes.texts(t).plural },
    { to: '/changes/schedule', label: t.changes.toSchedule },
    ...others.map(({ list, texts }) => ({ to: list.to, label: texts(t).plural })),
  ];
  return <AreaNav label={changes.texts(t).plural} links={links} />;
}
