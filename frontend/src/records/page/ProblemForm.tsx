import { Button, Group } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { type SubmitEvent, useState } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { findUnresolvedField } from '../fields/useSubmission';
import { RefInput } from '../fields/RefInput';
import { useRecordPath } from '../kinds';

/** Links several tickets to the chosen problem as their cause. If none is chosen, it creates a problem from them and opens it. */
export function ProblemForm({ ids, close }: { ids: readonly string[]; close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const [existing, setExisting] = useState<{ id: string; name: string } | null>(null);
  const [busy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const unfinished = findUnresolvedField();
    unfinished?.focus();
    if (busy || unfinished !== null) return;
    setBusy(true);
    try {
      if (existing === null) {
        const created = await api.createProblem([...ids]);
        updateCachedRecord(client, created);
        toast({ tone: 'good', message: t.problems.created({ title: created.title }) });
        close();
        await navigate({ to: pathOf(created) });
        return;
      }
      for (const id of ids) await api.link(id, { as: 'caused_by', to: existing.id });
      for (const id of [...ids, existing.id]) void client.invalidateQueries({ queryKey: keys.record(id) });
      toast({ tone: 'good', message: t.problems.linked({ count: ids.length, title: existing.name }) });
      close();
    } catch (error) {
      toastError(error);
    }
    setBusy(false);
  };
  return (
    <form onSubmit={(event) => void submit(event)} style={{ display: 'grid', gap: 12 }}>
      <RefInput
        label={t.problems.existing}
        placeholder={t.problems.existingHint}
        target="problem"
        value={existing?.id ?? null}
        display={existing?.name ?? ''}
        onChange={(id, name) => {
          setExisting(id === null ? null : { id, name: name ?? '' });
        }}
      />
      <Group gap={8}>
        <Button type="submit" loading={busy}>
          {existing === null ? t.problems.create : t.problems.linkTickets}
        </Button>
        <Button variant="default" onClick={close}>
          {t.common.cancel}
        </Button>
      </Group>
    </form>
  );
}
