import type { LinkList, Row } from '@/bridge/api.gen';
import { numberOf, RecordLink } from '@/records/links';
import { StatusBadge } from '@/ui/badges';
import classes from './asset.module.css';

type StatusLine = Row | LinkList['links'][number]['record'];

/** Lists records with their number, linked title and status. `label` names the list for screen readers. */
export function StatusLines({ records, label }: { records: readonly StatusLine[]; label: string }) {
  return (
    <ul className={classes.lines} aria-label={label}>
      {records.map((record) => (
        <li key={record.id}>
          <span className="num muted">{numberOf(record)}</span>
          <RecordLink record={record} className="ellipsis" />
          <StatusBadge status={record.status ?? ''} label={record.statusLabel ?? ''} phase={record.statusPhase ?? ''} />
        </li>
      ))}
    </ul>
  );
}
