import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { PendingApproval, Ref } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useLanguage, useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { formatChangeSummary } from '@/records/approval/changeSummary';
import { Vote } from '@/records/approval/Vote';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import classes from './work.module.css';

/** Everybody with an approver's role sees the same direct approvals, so only the oldest may push the user's own tickets down. */
const maxDirectShown = 5;

/** Lists the approvals waiting for the current user, most urgent first. On the focused row, y approves and x rejects. */
export function Approvals() {
  const { records = [], direct = [] } = useQuery(queries.approvals()).data ?? {};
  return records.length + direct.length === 0 ? null : <ApprovalList approvals={records} direct={direct} />;
}

/** Lists pending approvals with voting buttons. The shortcuts apply to the row that last had the focus, initially the first. */
function ApprovalList({ approvals, direct }: { approvals: readonly PendingApproval[]; direct: readonly Ref[] }) {
  const t = useText();
  const language = useLanguage();
  // The focus does not advance by itself, so that a second y cannot approve something unread.
  const [focused, setFocused] = useState(approvals[0]?.record.id);
  return (
    <Section title={t.requests.awaitingYourApproval} hint={approvals.length + direct.length}>
      <ul className={classes.lines} aria-label={t.requests.awaitingYourApproval}>
        {approvals.map(({ record, approval, change }) => (
          // The handler only tracks which row contains the focus.
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
          <li
            key={record.id}
            className={classes.approval}
            onFocus={() => {
              setFocused(record.id);
            }}
          >
            <span className="num muted">{record.number ?? ''}</span>
            <div className={classes.brief}>
              <RecordLink record={record} className={classes.decisionTitle ?? ''} />
              {change !== undefined && <span className="muted">{formatChangeSummary(t, language, change)}</span>}
            </div>
            <RelativeTime at={approval.until} className="muted" />
            <Vote id={record.id} recordName={record.title} approval={approval} keyboard={focused === record.id} />
          </li>
        ))}
        {direct.slice(0, maxDirectShown).map((record) => (
          <li key={record.id} className={classes.approval}>
            <span className="num muted">{record.number ?? ''}</span>
            <RecordLink record={record} className={classes.decisionTitle ?? ''} />
            <span className="muted">{t.requests.openToDecide}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}
