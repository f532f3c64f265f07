import { IconLock } from '@tabler/icons-react';
import type { Ref } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import classes from './restriction.module.css';

interface RestrictionBadgeProps {
  /** the team to which the record is restricted, if it is */
  team: Ref | null | undefined;
  /** shows only the lock and the team's name, for rows and cards */
  short?: boolean;
}

/** A lock with the team to which a record is restricted. Renders nothing for an unrestricted record. */
export function RestrictionBadge({ team, short = false }: RestrictionBadgeProps) {
  const t = useText();
  if (team === undefined || team === null) return null;
  const label = t.restriction.restrictedTo({ team: team.title });
  return (
    <span className={classes.badge} data-short={short} role="img" aria-label={label} title={label}>
      <IconLock size={13} stroke={2} aria-hidden />
      <span className="ellipsis">{short ? team.title : label}</span>
    </span>
  );
}
