import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { PendingApproval } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useLanguage, useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { formatChangeSummary } from '@/records/approval/changeSummary';
import { Vote } from '@/records/approval/Vote';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import classes from './work.module.css';

/** Lists the approvals waiting for the current user, most urgent first. On the focused row, y approves and d rejects. */
export function Approvals() {
  const approvals = useQuery(queries.approvals()).data ?? [];
  return approvals.length === 0 ? null : <ApprovalList approvals={approvals} />;
}

/** Lists pending approvals with voting buttons. The shortcuts apply to the row that last had the focus, initially the first. */
function ApprovalList({ approvals }: { approvals: readonly PendingApproval[] }) {
  const t = useText();
  const language = useLanguage();
  // The focus does not advance by itself, so that a second y cannot approve something unread.
  const [focused, setFocused] = useState(approvals[0]?.record.id);
  return (
    <Section title={t.requests.awaitingYourApproval} hint={approvals.length}>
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
      </ul>
    </Section>
  );
}
