import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { Form, useForm } from '@/ui/Form';
import { RefInput } from '../fields/RefInput';
import { useRecordPath } from '../kinds';

/** Links several tickets to the chosen problem as their cause. If none is chosen, it creates a problem from them and opens it. */
export function ProblemForm({ ids, close }: { ids: readonly string[]; close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const [existing, setExisting] = useState<{ id: string; name: string } | null>(null);
  const form = useForm(async () => {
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
  });
  return (
    <Form form={form} submitLabel={existing === null ? t.problems.create : t.problems.linkTickets} onCancel={close}>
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
    </Form>
  );
}
