import { useCallbackRef } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { newId } from '@/lib/ids';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { mayCreate, useKind } from '../kinds';
import type { PickerProps } from './Picker';
import { RefInput } from './RefInput';

/** A supplier, found by name or added under it. */
export function SupplierInput(field: PickerProps) {
  const t = useText();
  const client = useQueryClient();
  const suppliers = useKind('supplier');
  const [adding, setAdding] = useState(false);
  // The form may have been typed in by the time that the supplier is there.
  const choose = useCallbackRef(field.onChange);
  const add = async (title: string) => {
    setAdding(true);
    try {
      const { id } = await api.create('supplier', { id: newId(), action: 'create', fields: { title } });
      void client.invalidateQueries({ queryKey: keys.listOf('supplier') });
      toast({ tone: 'good', sentence: t.newTicket.created(title) });
      choose(id, title);
    } catch (error) {
      toastError(error);
    }
    setAdding(false);
  };
  const beyond = { label: t.assets.addSupplier, take: (title: string) => void add(title), deliberate: true };
  return (
    <div data-settling={adding || undefined}>
      <RefInput {...field} target="supplier" beyond={mayCreate(suppliers) ? beyond : undefined} />
    </div>
  );
}
