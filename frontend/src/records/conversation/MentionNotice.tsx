import { useText } from '@/state/language';
import { useReaders } from '../restriction/restriction';
import { RestrictionWarning } from '../restriction/TeamReaders';
import classes from './conversation.module.css';
import type { Mention } from './typedMentions';

const namesOf = (mentions: readonly Mention[]) => mentions.map(({ name }) => name).join(', ');

/** Says whom the mentions notify, and who is outside the team to which the record is restricted. `team` is empty if there is none. */
export function MentionNotice({ team, mentions }: { team: string; mentions: readonly Mention[] }) {
  const t = useText();
  const readers = useReaders(mentions.length === 0 ? '' : team);
  const outsiders = mentions.filter(({ id }) => readers?.members.some((member) => member.id === id) === false);
  const notified = mentions.filter((mention) => !outsiders.includes(mention));
  return (
    <>
      {notified.length > 0 && (
        <span className={classes.composerHint}>{t.mentions.notifies({ names: namesOf(notified) })}</span>
      )}
      {readers !== undefined && outsiders.length > 0 && (
        <RestrictionWarning>
          {t.mentions.outsiders({ names: namesOf(outsiders), count: outsiders.length, team: readers.team.title })}
        </RestrictionWarning>
      )}
    </>
  );
}
