import { Alert } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import type { ReactNode } from 'react';
import { useText } from '@/state/language';
import { useReaders } from './restriction';
import classes from './restriction.module.css';

const namesMax = 12;

/** A consequence of a restriction that the user must not overlook. */
export function RestrictionWarning({ children }: { children: ReactNode }) {
  return (
    <Alert role="note" color="yellow" variant="light" p="xs" icon={<IconAlertTriangle size={18} stroke={1.5} />}>
      {children}
    </Alert>
  );
}

interface TeamReadersProps {
  team: string;
  /** the warning for a user who is not a member */
  outsiderWarning: string;
  /** the configuration names the team, which may then have no members */
  byDefault: boolean;
}

/** Names the people who can read a team's restricted records. It warns if there are none, or if the user cannot read them here. */
export function TeamReaders({ team, outsiderWarning, byDefault }: TeamReadersProps) {
  const t = useText();
  const readers = useReaders(team);
  if (readers === undefined) return null;
  const { members, isMember, outsiders = [] } = readers;
  const noMembers = byDefault ? t.restriction.noMembersYet : t.restriction.noMembers;
  if (members.length === 0) return <RestrictionWarning>{noMembers({ team: readers.team.title })}</RestrictionWarning>;
  const names = members
    .slice(0, namesMax)
    .map((member) => member.title)
    .join(', ');
  return (
    <>
      <p>
        {members.length > namesMax
          ? t.restriction.manyMembers({ names, count: members.length - namesMax })
          : t.restriction.members({ names })}
      </p>
      {!isMember && <RestrictionWarning>{outsiderWarning}</RestrictionWarning>}
      {outsiders.length > 0 && (
        <RestrictionWarning>
          {t.restriction.sharedWith({ names: outsiders.map(({ title }) => title).join(', '), count: outsiders.length })}
        </RestrictionWarning>
      )}
    </>
  );
}

/** Explains what restricting existing records to `team` does or, if it is empty, what lifting their restriction does. */
export function RestrictionEffects({ team, byDefault = false }: { team: string; byDefault?: boolean }) {
  const t = useText();
  if (team === '') return <RestrictionWarning>{t.restriction.liftEffect}</RestrictionWarning>;
  return (
    <div className={classes.stack}>
      <TeamReaders team={team} outsiderWarning={t.restriction.youLoseAccess} byDefault={byDefault} />
      <p className="muted">{t.restriction.erasedElsewhere}</p>
    </div>
  );
}
