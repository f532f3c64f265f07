import { Button, Group } from '@mantine/core';
import type { TicketView } from '@/bridge/api.gen';
import { useStatusChange } from '@/records/workflow/useStatusChange';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { KeyHint } from '@/ui/KeyHint';

/** Buttons that approve (y) or reject (x) a ticket without configured approvers, by taking the workflow's transitions. */
export function DirectDecision({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const { move, busy, form } = useStatusChange(ticket, ticket.status.key, ticket.next, useRecordEdits(ticket.id));
  const decisions = [
    { keys: 'y', to: ticket.directApproval?.approveTo, variant: 'filled' },
    { keys: 'x', to: ticket.directApproval?.rejectTo, variant: 'default' },
  ].flatMap(({ to, ...decision }) =>
    ticket.next
      .filter((next) => next.to === to && next.allowed)
      .map((next) => ({
        ...decision,
        label: t.term(next.label),
        run: () => {
          move(next);
        },
      })),
  );
  useShortcuts(decisions.map(({ keys, label, run }) => ({ keys, label, group: 'ticket', run })));
  return (
    <Group gap="xs" mt="xs">
      {decisions.map(({ keys, label, variant, run }) => (
        <Button
          key={keys}
          size="compact-sm"
          variant={variant}
          disabled={busy}
          rightSection={<KeyHint letter={keys} />}
          onClick={run}
        >
          {label}
        </Button>
      ))}
      {form}
    </Group>
  );
}
