import { IconCircleCheck } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { SyncStatus, PendingEdit } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { inBrowserSession } from '@/lib/browserSession';
import { actionLabel, type Catalogue, fieldLabel } from '@/lib/i18n';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { RecordLink } from '@/records/links';
import { ShowMore } from '@/ui/ShowMore';
import { PendingDot } from '@/ui/PendingDot';
import { Empty, Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
import { groupByMissingRecord, OrphanedEdits } from './OrphanedEdits';
import classes from './sync.module.css';

/** The number of edits loaded at a time, and the most that the backend lists. */
const pageSize = 100;
const maxListed = 1000;
const maxFieldNames = 3;
/** Actions to which the names of the edited fields add nothing. */
const selfExplanatory = new Set(['create', 'reply', 'note', 'transition', 'resolve']);

/**
 * Lists the tentative edits (saved on this device but not yet committed) and explains why they are waiting. Edits whose record will never
 * arrive are grouped first and can be discarded.
 */
export function PendingEdits({ status }: { status: SyncStatus }) {
  const t = useText();
  const [limit, setLimit] = useState(pageSize);
  const query = useQuery(queries.tentativeEdits(limit));
  return (
    <Loaded query={query}>
      {({ edits, total }) =>
        (edits ?? []).length === 0 ? (
          <Empty icon={IconCircleCheck} title={t.sync.waitingEmpty} />
        ) : (
          <>
            {groupByMissingRecord(edits).map((group) => (
              <OrphanedEdits
                key={group[0]?.edit}
                edits={group}
                blockedCount={
                  edits.filter((edit) => edit.lacks.length === 0 && group.some((orphan) => orphan.edit === edit.behind))
                    .length
                }
              />
            ))}
            <p className={classes.intro}>
              {inBrowserSession() ? t.browserAccess.waitingIntro : `${t.sync.waitingIntro} ${pendingReason(t, status)}`}
            </p>
            <Table
              className={classes.table}
              label={t.sync.waiting}
              variant="multiline"
              columns={[
                { label: t.pendingEdits.edit, className: classes.brief },
                { label: t.pendingEdits.record },
                { label: t.sync.person },
                { label: t.sync.device, className: 'muted' },
                { label: t.pendingEdits.saved, className: `muted ${classes.brief ?? ''}` },
              ]}
              rows={edits
                .filter((edit) => edit.lacks.length === 0)
                .map((edit) => ({
                  key: edit.edit,
                  cells: [
                    <>
                      <PendingDot /> {actionLabel(t, edit.action)}
                      <span className="muted">{describeContent(t, edit)}</span>
                    </>,
                    <>
                      <RecordLink record={edit.record}>{`${edit.record.number ?? ''} ${edit.record.title}`}</RecordLink>
                      {edit.newer && <div className={classes.warn}>{t.sync.newer}</div>}
                      {edit.behind !== undefined && <div className="muted">{t.pendingEdits.blocked}</div>}
                    </>,
                    edit.by?.title ?? t.common.system,
                    edit.device,
                    <RelativeTime at={edit.at} />,
                  ],
                }))}
            />
            <ShowMore
              state={{
                shown: edits,
                all: total,
                step: pageSize,
                showMore: () => {
                  setLimit((current) => Math.min(current + pageSize, maxListed));
                },
              }}
              last={limit >= maxListed}
            />
          </>
        )
      }
    </Loaded>
  );
}

/**
 * Names the new status and up to three fields that an edit set, as a suffix such as ": Title, Description". Returns "" if that adds nothing
 * to the action's name.
 */
function describeContent(t: Catalogue, edit: PendingEdit): string {
  const status = edit.status === undefined || edit.action === 'create' ? undefined : t.term(edit.status);
  if (status !== undefined && edit.action === 'transition') return `: ${status}`;
  const fields = selfExplanatory.has(edit.action) ? [] : edit.texts.map((entry) => fieldLabel(t, entry.label));
  const names = [...(status === undefined ? [] : [`${t.fields.status} → ${status}`]), ...new Set(fields)];
  return names.length === 0
    ? ''
    : `: ${names.slice(0, maxFieldNames).join(', ')}${names.length > maxFieldNames ? '…' : ''}`;
}

/** Explains why edits are still tentative: sync is paused, the device is offline, or they are being committed. */
function pendingReason(t: Catalogue, status: SyncStatus): string {
  if (status.state === 'paused') return t.peerMap.why.paused;
  return status.state === 'cut_off' || status.outage !== undefined ? t.peerMap.why.cutOff : t.peerMap.why.agreeing;
}
