import type { RecordView } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { useReaders } from './restriction';
import { RestrictionWarning } from './TeamReaders';

/** Warns on a team's page if nobody can read its restricted records, or if removing one more member would have that effect. */
export function FewReadersNotice({ team }: { team: RecordView }) {
  const t = useText();
  const holdsRestricted = team.fields.some(({ name, value }) => name === 'holds_restricted' && value === true);
  const members = useReaders(holdsRestricted ? team.id : '')?.members;
  if (members === undefined || members.length > 1) return null;
  const [last] = members;
  return (
    <RestrictionWarning>
      {last === undefined ? t.restriction.noReaders : t.restriction.lastReader({ name: last.title })}
    </RestrictionWarning>
  );
}
