import { useText } from '@/state/language';
import type { RowProps } from '@/records/feature';
import { PersonName, StatusBadge } from '@/ui/badges';
import { PendingDot } from '@/ui/PendingDot';
import classes from './catalogue.module.css';

/** A service's card in the catalogue: its name, status, category, owner and team. */
export function ServiceCard({ row }: RowProps) {
  const t = useText();
  return (
    <>
      <span className={classes.cardHead}>
        <b>{row.title}</b>
        {row.pending && <PendingDot />}
        {row.status !== undefined && row.status !== '' && (
          <StatusBadge status={row.status} label={row.statusLabel ?? row.status} phase={row.statusPhase ?? ''} filled />
        )}
      </span>
      <span className="muted">{row.category === undefined || row.category === '' ? t.common.unset : row.category}</span>
      <span className={classes.cardFoot}>
        {row.owner === null ? (
          <span className="faint">{t.catalogue.noOwner}</span>
        ) : (
          <PersonName name={row.owner.title} />
        )}
        <span className="muted ellipsis">{row.team?.title ?? ''}</span>
      </span>
    </>
  );
}
