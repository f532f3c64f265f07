import { Button, Stack } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Ref } from '@/bridge/api.gen';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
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
  const [opened, setOpened] = useState(false);
  const close = () => {
    setOpened(false);
  };
  const title = approver === undefined ? labels.assign : labels.reassignFrom({ name: approver.title });
  return (
    <>
      <Button
        size="compact-xs"
        variant={approver === undefined ? 'default' : 'subtle'}
        aria-label={title}
        onClick={() => {
          setOpened(true);
        }}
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
  const reassignment = useMutation({
    mutationFn: (to: string) => api.reassignApproval(id, approver === undefined ? { to } : { from: approver.id, to }),
    onSuccess: (record) => {
      onDone();
      updateCachedRecord(client, record);
      toast({ tone: 'good', message: approver === undefined ? labels.assigned : labels.reassigned });
    },
    onError: toastError,
  });
  return (
    <Stack>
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
      <Button
        disabled={person.id === null}
        loading={reassignment.isPending}
        onClick={() => {
          if (person.id !== null) reassignment.mutate(person.id);
        }}
      >
        {approver === undefined ? labels.assign : labels.reassign}
      </Button>
    </Stack>
  );
}
