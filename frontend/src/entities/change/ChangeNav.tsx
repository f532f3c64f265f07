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
    { to: changes.list.to, label: changes.plural[language] },
    { to: '/changes/schedule', label: t.changes.toSchedule },
    ...others.map(({ list, plural }) => ({ to: list.to, label: plural[language] })),
  ];
  return <AreaNav label={changes.plural[language]} links={ways} />;
}
