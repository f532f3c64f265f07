import { Button, Checkbox, Group } from '@mantine/core';
import { useState } from 'react';
import type { DiscoveryFinding, DiscoveryReview } from '@/bridge/api.gen';
import { RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { RelativeTime } from '@/ui/RelativeTime';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { Empty } from '@/ui/states';
import { Table } from '@/ui/Table';
import classes from './discovery.module.css';
import { FindingDetails } from './FindingDetails';

interface FindingTableProps {
  state: DiscoveryFinding['state'];
  findings: readonly DiscoveryFinding[];
  busy: boolean;
  onReview: (review: DiscoveryReview) => void;
}

/** Lists the findings of one state. Selecting all includes the rows that are not shown yet. */
export function FindingTable(props: FindingTableProps) {
  const { state, findings } = props;
  const messages = useText().discovery.review;
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set());
  const rows = useShowMore(findings, 50);
  if (findings.length === 0) return <Empty compact title={messages.none} />;
  const selected = findings.filter(({ id }) => ticked.has(id));
  const hasAll = selected.length === findings.length;
  const isOpen = state !== 'unchanged';
  const toggle = (id: string) => {
    const next = new Set(ticked);
    if (!next.delete(id)) next.add(id);
    setTicked(next);
  };
  const selection = messages.selected({ count: selected.length });
  return (
    <div>
      <Group gap="sm" mih={36}>
        <span role="status" className="muted">
          {selected.length > 0 ? selection : messages.hints[state]}
        </span>
        {selected.length > 0 && <Decisions {...props} findings={selected} subject={selection} />}
      </Group>
      <Table
        className={classes.findings}
        variant="multiline"
        columns={[
          ...(isOpen
            ? [
                {
                  label: '',
                  control: (
                    <Checkbox
                      aria-label={messages.selectAll}
                      checked={hasAll}
                      indeterminate={selected.length > 0 && !hasAll}
                      onChange={() => {
                        setTicked(new Set(hasAll ? [] : findings.map(({ id }) => id)));
                      }}
                    />
                  ),
                },
              ]
            : []),
          { label: messages.device, rowHeader: true },
          { label: messages.type },
          { label: messages.details, className: classes.details },
          { label: state === 'missing' ? messages.missingSince : messages.seen, className: 'muted' },
          ...(isOpen ? [{ label: messages.actions }] : []),
        ]}
        rows={rows.shown.map((finding) => ({
          key: finding.id,
          cells: [
            ...(isOpen
              ? [
                  <Checkbox
                    aria-label={messages.select({ name: finding.name })}
                    checked={ticked.has(finding.id)}
                    onChange={() => {
                      toggle(finding.id);
                    }}
                  />,
                ]
              : []),
            <>
              {finding.asset === undefined ? finding.name : <RecordLink record={finding.asset} />}
              <div className="muted">
                {finding.address} · {finding.range}
              </div>
            </>,
            <>
              {finding.typeLabel}
              <div className="muted">{finding.model ?? finding.manufacturer}</div>
            </>,
            <FindingDetails finding={finding} />,
            <RelativeTime at={finding.at} />,
            ...(isOpen ? [<Decisions {...props} findings={[finding]} subject={finding.name} />] : []),
          ],
        }))}
      />
      <ShowMore state={rows} />
    </div>
  );
}

/** The buttons that decide about some findings. `subject` completes their accessible names. */
function Decisions({ state, findings, busy, onReview, subject }: FindingTableProps & { subject: string }) {
  const messages = useText().discovery.review;
  const decide = (decision: DiscoveryReview['decision']) => () => {
    onReview({ decision, findings: findings.map(({ id }) => id) });
  };
  const button = (decision: DiscoveryReview['decision']) => (
    <Button
      size="xs"
      variant={decision === 'ignore' ? 'subtle' : 'default'}
      disabled={busy}
      aria-label={`${messages[decision]}: ${subject}`}
      onClick={decide(decision)}
    >
      {messages[decision]}
    </Button>
  );
  if (state === 'ignored') return button('restore');
  const count = findings.length;
  return (
    <div className={classes.decisions}>
      {state === 'missing' ? (
        <ConfirmButton
          label={messages.retire({ count })}
          message={messages.retireWarning({ count })}
          objectName={subject}
          disabled={busy}
          onConfirm={decide('accept')}
        />
      ) : (
        button('accept')
      )}
      {button('ignore')}
    </div>
  );
}
