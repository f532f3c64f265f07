import { IconArrowBackUp, IconMessageFilled } from '@tabler/icons-react';
import type { RecordRow } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import type { RecordColumn } from '@/records/list/columns';

const requesterName = (row: RecordRow) => row.words['caller'] ?? row.words['caller_name'] ?? '';
const lastAuthor = (row: RecordRow) => row.lastReply?.by?.title ?? '';
const iconWidth = 20;

/** Returns an icon that says who replied last, and stands out if that was the requester. Without a reply, it is an empty space. */
function lastReplyIcon(t: Catalogue, row: RecordRow) {
  const style = { display: 'inline-flex', flex: 'none', width: iconWidth, verticalAlign: 'middle' };
  if (row.lastReply === undefined) return <span style={style} />;
  const { byRequester } = row.lastReply;
  const label = byRequester ? t.tickets.requesterRepliedLast : t.tickets.repliedLast({ person: lastAuthor(row) });
  return (
    <span style={style} role="img" aria-label={label} title={label}>
      {byRequester ? (
        <IconMessageFilled size={14} color="var(--hf-risk)" />
      ) : (
        <IconArrowBackUp size={14} stroke={1.5} color="var(--hf-muted)" />
      )}
    </span>
  );
}

/** Returns the ticket list's column for the requester, which also marks who replied last, and an optional one that names that person. */
export function requesterColumns(t: Catalogue): RecordColumn[] {
  return [
    {
      id: 'caller',
      label: t.tickets.requester,
      field: 'caller',
      extraFields: ['caller_name', 'replies'],
      shown: true,
      cellText: requesterName,
      extraWidth: iconWidth,
      cell: (row) => (
        <span className="ellipsis">
          {lastReplyIcon(t, row)}
          {requesterName(row)}
        </span>
      ),
    },
    {
      id: 'lastReply',
      label: t.tickets.lastReplyBy,
      field: 'replies',
      screenOnly: true,
      cellText: lastAuthor,
      cell: lastAuthor,
    },
  ];
}
