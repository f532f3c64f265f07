import type { RecordSummary } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { RecordLink } from '@/records/links';
import { ShowMore, useShowMore } from '@/ui/ShowMore';

type Linked = RecordSummary;

export function NumberedRecordLink({ record }: { record: Linked }) {
  return (
    <RecordLink record={record}>
      {record.number} {record.title}
    </RecordLink>
  );
}

/** Lists links to records with their status, ten at a time. `notes` holds a remark for some of them, by id. */
export function RecordLines({
  records,
  notes,
}: {
  records: readonly Linked[];
  notes?: Readonly<Record<string, string>> | undefined;
}) {
  const t = useText();
  const paging = useShowMore(records, 10);
  return (
    <>
      <ul className={shared.lines}>
        {paging.shown.map((record) => (
          <li key={record.id}>
            <div className={shared.wide}>
              <NumberedRecordLink record={record} />
              {notes?.[record.id] !== undefined && <div>{notes[record.id]}</div>}
            </div>
            <span className="muted">{t.term(record.statusLabel ?? '')}</span>
          </li>
        ))}
      </ul>
      <ShowMore state={paging} />
    </>
  );
}
