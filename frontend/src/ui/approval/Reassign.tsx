import { Button, Stack } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Ref } from '@/bridge/contract';
import { showRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { Dialog } from '../Dialog';
import { RefInput } from '../fields/RefInput';

interface ReassignProps {
  /** the record that waits for approval */
  id: string;
  approver: Ref;
}

/** Lets an administrator pass one approver's pending approval on to another person. */
export function Reassign({ id, approver }: ReassignProps) {
  const words = useText().requests;
  const [opened, setOpened] = useState(false);
  const close = () => {
    setOpened(false);
  };
  return (
    <>
      <Button
        size="compact-xs"
        variant="subtle"
        aria-label={words.reassignFrom(approver.title)}
        onClick={() => {
          setOpened(true);
        }}
      >
        {words.reassign}
      </Button>
      {opened && (
        <Dialog opened onClose={close} title={words.reassignFrom(approver.title)}>
          <ReassignForm id={id} approver={approver} onDone={close} />
        </Dialog>
      )}
    </>
  );
}

function ReassignForm({ id, approver, onDone }: ReassignProps & { onDone: () => void }) {
  const words = useText().requests;
  const client = useQueryClient();
  const [person, setPerson] = useState<{ id: string | null; name: string }>({ id: null, name: '' });
  const reassignment = useMutation({
    mutationFn: (to: string) => api.reassignApproval(id, { from: approver.id, to }),
    onSuccess: (record) => {
      onDone();
      showRecord(client, record);
      toast({ tone: 'good', sentence: words.reassigned });
    },
    onError: toastError,
  });
  return (
    <Stack>
      <RefInput
        target="person"
        except={approver.id}
        label={words.newApprover}
        description={words.reassignHint}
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
        {words.reassign}
      </Button>
    </Stack>
  );
}
