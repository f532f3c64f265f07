import { useLanguage, useText } from '@/state/language';
import { AreaWays } from '@/ui/area';
import { useKind } from '@/records/kinds';

/** The navigation between the change, schedule, CAB meeting and release screens. */
export function Ways() {
  const t = useText();
  const language = useLanguage();
  const changes = useKind('change');
  const others = [useKind('meeting'), useKind('release')];
  const ways = [
    { to: changes.list.to, label: changes.many[language] },
    { to: '/changes/schedule', label: t.changes.toSchedule },
    ...others.map(({ list, many }) => ({ to: list.to, label: many[language] })),
  ];
  return <AreaWays label={changes.many[language]} ways={ways} />;
}
