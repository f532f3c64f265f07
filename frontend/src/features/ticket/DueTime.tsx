import { Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { TicketView } from '@/bridge/api.gen';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { OverrideForm } from '@/records/fields/OverrideForm';
import { TextButton } from '@/ui/buttons';

/** Lets the user override a ticket's due time, or return to the one computed from its SLA. */
export function DueTime({ ticket, edits }: { ticket: TicketView; edits: RecordEdits }) {
  const t = useText();
  const [open, { open: show, close }] = useDisclosure();
  const due = ticket.fields.find((field) => field.name === 'due_set');
  const reason = ticket.fields.find((field) => field.name === 'due_reason');
  if (due === undefined || reason === undefined) return null;
  const isOverridden = due.value !== null && due.value !== '';
  return (
    <Group gap={8} ml={-8}>
      <TextButton neutral onClick={show}>
        {t.ticket.dueOverride}
      </TextButton>
      {isOverridden && (
        <TextButton
          neutral
          onClick={() => void edits.save('due', [{ op: 'set', field: due.name, value: '', seen: due.seen }])}
        >
          {t.ticket.dueReset}
        </TextButton>
      )}
      {open && (
        <OverrideForm
          title={t.ticket.dueOverride}
          action="due"
          record={ticket}
          edits={edits}
          shown={due}
          reason={reason}
          close={close}
        />
      )}
    </Group>
  );
}
