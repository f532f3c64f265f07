import { useText } from '@/state/language';
import { useReaders } from '../restriction/restriction';
import { RestrictionWarning } from '../restriction/TeamReaders';
import type { Mention } from './mentions';

/** Names the mentioned people who are outside the team to which the record is restricted. `team` is empty if there is none. */
export function MentionWarning({ team, mentions }: { team: string; mentions: readonly Mention[] }) {
  const t = useText();
  const readers = useReaders(mentions.length === 0 ? '' : team);
  if (readers === undefined) return null;
  const names = mentions
    .filter(({ id }) => !readers.members.some((member) => member.id === id))
    .map(({ name }) => name);
  if (names.length === 0) return null;
  return (
    <RestrictionWarning>
      {t.mentions.outsiders({ names: names.join(', '), count: names.length, team: readers.team.title })}
    </RestrictionWarning>
  );
}
