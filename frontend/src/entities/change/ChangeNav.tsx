import { useLanguage, useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { useKind } from '@/records/kinds';

/** The navigation between the change, schedule, CAB meeting and release screens. */
export function ChangeNav() {
  const t = useText();
  const language = useLanguage();
  const changes = useKind('change');
  const others = [useKind('meeting'), useKind('release')];
  const ways = [
    { to: changes.list.to, label: changes.many[language] },
    { to: '/changes/schedule', label: t.changes.toSchedule },
    ...others.map(({ list, many }) => ({ to: list.to, label: many[language] })),
  ];
  return <AreaNav label={changes.many[language]} ways={ways} />;
}
