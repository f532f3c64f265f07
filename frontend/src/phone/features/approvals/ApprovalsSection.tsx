import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { useDataset } from '../../datasets';
import { useUnsent } from '../../outbox';
import { Inline, Row, Rows, Section, UnsentBadge } from '../../ui/layout';

/** Lists the approvals that await the person, earliest deadline first. */
export function ApprovalsSection() {
  const t = useText();
  const { approvals = [], omitted = 0 } = useDataset('approvals') ?? {};
  const votes = useUnsent('vote');
  if (approvals.length === 0) return null;
  return (
    <Section title={t.requests.awaitingYourApproval}>
      <Rows>
        {approvals.map(({ record, approval, requester, cost, change }) => {
          const vote = votes.find((action) => action.record === record.id);
          const facts = [record.number, change?.emergency && t.changeTypes.emergency, requester, cost];
          return (
            <Row key={record.id} href={`/approvals/${record.id}`} title={record.title}>
              <span className="muted">{facts.filter(Boolean).join(' · ')}</span>
              {vote && (
                <Inline>
                  {vote.input.approve ? t.requests.approved : t.requests.rejected} <UnsentBadge />
                </Inline>
              )}
              {!vote && approval.until !== undefined && (
                <span className="muted">
                  {t.requests.until} <RelativeTime at={approval.until} />
                </span>
              )}
            </Row>
          );
        })}
      </Rows>
      {omitted > 0 && <p>{t.phoneApprovals.omitted({ count: omitted })}</p>}
    </Section>
  );
}
