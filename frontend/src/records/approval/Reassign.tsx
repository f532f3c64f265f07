import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Ref } from '@/bridge/api.gen';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { Form, useForm } from '@/ui/Form';
import { RefInput } from '../fields/RefInput';

interface ReassignProps {
  /** the record that waits for approval */
  id: string;
  /** left out when the approval has no approver */
  approver?: Ref | undefined;
}

/** Lets an administrator pass one approver's pending approval on to another person, or assign a missing approver. */
export function Reassign({ id, approver }: ReassignProps) {
  const labels = useText().requests;
  const [opened, { open, close }] = useDisclosure();
  const title = approver === undefined ? labels.assign : labels.reassignFrom({ name: approver.title });
  return (
    <>
      <Button
        size="compact-xs"
        variant={approver === undefined ? 'default' : 'subtle'}
        aria-label={title}
        onClick={open}
      >
        {approver === undefined ? labels.assign : labels.reassign}
      </Button>
      {opened && (
        <Dialog opened onClose={close} title={title}>
          <ReassignForm id={id} approver={approver} onDone={close} />
        </Dialog>
      )}
    </>
  );
}

/** Picks the new approver and saves the reassignment; without `approver`, it assigns a missing one. */
function ReassignForm({ id, approver, onDone }: ReassignProps & { onDone: () => void }) {
  const labels = useText().requests;
  const client = useQueryClient();
  const [person, setPerson] = useState<{ id: string | null; name: string }>({ id: null, name: '' });
  const form = useForm(async () => {
    const to = person.id ?? '';
    const record = await api.reassignApproval(id, approver === undefined ? { to } : { from: approver.id, to });
    onDone();
    updateCachedRecord(client, record);
    toast({ tone: 'good', message: approver === undefined ? labels.assigned : labels.reassigned });
  });
  return (
    <Form
      form={form}
      disabled={person.id === null}
      submitLabel={approver === undefined ? labels.assign : labels.reassign}
      submitProps={{ fullWidth: true }}
    >
      <RefInput
        target="person"
        {...(approver !== undefined && { except: approver.id })}
        label={labels.newApprover}
        description={approver === undefined ? labels.assignHint : labels.reassignHint}
        autoFocus
        value={person.id}
        display={person.name}
        onChange={(chosen, name) => {
          setPerson({ id: chosen, name });
        }}
      />
    </Form>
  );
}
