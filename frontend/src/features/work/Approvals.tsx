import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { PendingDirectApproval, PendingApproval, Ref } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useLanguage, useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { formatChangeSummary } from '@/records/approval/changeSummary';
import { Vote } from '@/records/approval/Vote';
import { lazyComponents } from '@/records/lazyComponents';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import classes from './work.module.css';

const { DirectDecision } = lazyComponents(() => import('./components'), { core: true });

/** Everybody with an approver's role sees the same direct approvals, so only the oldest may push the user's own tickets down. */
const maxDirectShown = 5;

/** Lists the approvals waiting for the current user, most urgent first. On the focused row, y approves and x rejects. */
export function Approvals() {
  const { records = [], direct = [] } = useQuery(queries.approvals()).data ?? {};
  return records.length + direct.length === 0 ? null : <ApprovalList approvals={records} direct={direct} />;
}

/** Lists pending approvals with voting buttons. The shortcuts apply to the row that last had the focus, initially the first. */
function ApprovalList({
  approvals,
  direct,
}: {
  approvals: readonly PendingApproval[];
  direct: readonly PendingDirectApproval[];
}) {
  const t = useText();
  const language = useLanguage();
  // The focus does not advance by itself, so that a second y cannot approve something unread.
  const [focused, setFocused] = useState(approvals[0]?.record.id ?? direct[0]?.id);
  const requestedFor = (name?: string) => (name === undefined ? undefined : `${t.requests.requestedFor}: ${name}`);
  return (
    <Section title={t.requests.awaitingYourApproval} hint={approvals.length + direct.length}>
      <ul className={classes.lines} aria-label={t.requests.awaitingYourApproval}>
        {approvals.map(({ record, approval, change, requester }) => (
          <ApprovalRow
            key={record.id}
            record={record}
            summary={change === undefined ? requestedFor(requester) : formatChangeSummary(t, language, change)}
            deadline={approval.until}
            onFocus={setFocused}
          >
            <Vote id={record.id} recordName={record.title} approval={approval} keyboard={focused === record.id} />
          </ApprovalRow>
        ))}
        {direct.slice(0, maxDirectShown).map((record) => (
          <ApprovalRow key={record.id} record={record} summary={requestedFor(record.requester)} onFocus={setFocused}>
            <DirectDecision id={record.id} keyboard={focused === record.id} />
          </ApprovalRow>
        ))}
      </ul>
    </Section>
  );
}

interface ApprovalRowProps {
  record: Ref;
  summary?: string | undefined;
  deadline?: string | undefined;
  onFocus: (id: string) => void;
  /** the buttons */
  children: ReactNode;
}

function ApprovalRow({ record, summary, deadline, onFocus, children }: ApprovalRowProps) {
  const t = useText();
  return (
    // The handler only tracks which row contains the focus.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <li
      className={classes.approval}
      onFocus={(event) => {
        // The key hints would move a button away from the pointer that is pressing it.
        if (!event.target.matches(':active')) onFocus(record.id);
      }}
    >
      <span className="num muted">{record.number ?? ''}</span>
      <div className={classes.brief}>
        <RecordLink record={record} className={classes.decisionTitle ?? ''} />
        <span className="muted">
          {summary}
          {deadline !== undefined && (
            <>
              {Boolean(summary) && ' · '}
              {t.requests.until} <RelativeTime at={deadline} />
            </>
          )}
        </span>
      </div>
      {children}
    </li>
  );
}
