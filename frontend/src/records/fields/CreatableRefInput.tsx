import { useCallbackRef } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { newId } from '@/lib/ids';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { mayCreate, useKind } from '../kinds';
import type { PickerProps } from '@/ui/inputs/Picker';
import { RefInput } from './RefInput';

/** A reference picker that can also create the record, for kinds that only need a name. */
export function CreatableRefInput({ target, ...field }: PickerProps & { target: 'supplier' | 'plan_role' }) {
  const t = useText();
  const client = useQueryClient();
  const kind = useKind(target);
  const [adding, setAdding] = useState(false);
  // Use the latest callback, because the user may have edited the form by the time the record is created.
  const choose = useCallbackRef(field.onChange);
  const add = async (title: string) => {
    setAdding(true);
    try {
      const { id } = await api.create(target, { id: newId(), action: 'create', fields: { title } });
      void client.invalidateQueries({ queryKey: keys.listOf(target) });
      toast({ tone: 'good', message: t.newTicket.created({ number: title }) });
      choose(id, title);
    } catch (error) {
      toastError(error);
    }
    setAdding(false);
  };
  const label = (name: string) => (target === 'supplier' ? t.assets.addSupplier : t.plans.makeRole)({ name });
  const beyond = { label, run: (title: string) => void add(title), explicitOnly: true };
  return (
    <div data-settling={adding || undefined}>
      <RefInput {...field} target={target} fallbackAction={mayCreate(kind) ? beyond : undefined} />
    </div>
  );
}
