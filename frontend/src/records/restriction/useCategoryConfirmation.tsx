import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { RecordView, Ref } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { CategoryConfirmation } from './CategoryWarning';
import { optionsQuery } from './restriction';

/** Saves an edit and returns whether it succeeded. With `final`, it cannot be undone. */
type Save = (undo: { final?: boolean }) => Promise<boolean>;

interface CategorySaving {
  /** Calls `save` at once, or after a confirmation if the new category would restrict the ticket. An empty category never does. */
  saveCategory: (category: string, save: Save) => Promise<boolean>;
  /** the dialog to render */
  confirmation: ReactNode;
}

/** Guards the edits that give a ticket a category, because a category can restrict it to a team. */
export function useCategoryConfirmation(record: RecordView): CategorySaving {
  const t = useText();
  const client = useQueryClient();
  const [pending, setPending] = useState<{ team: Ref; save: Save } | null>(null);
  const saveCategory = async (category: string, save: Save) => {
    if (record.restrictedTo !== undefined || category === '') return save({});
    try {
      const team = (await client.fetchQuery(optionsQuery({ kind: record.kind, category }))).default;
      if (team === undefined) return await save({});
      setPending({ team, save });
      return true;
    } catch (error) {
      toastError(error);
      return false;
    }
  };
  const close = () => {
    setPending(null);
  };
  const confirm = async () => {
    close();
    // Undo is not offered, because restoring the category would not lift the restriction.
    if (pending !== null && (await pending.save({ final: true })))
      toast({ tone: 'good', message: t.restriction.done({ team: pending.team.title }) });
  };
  return {
    saveCategory,
    confirmation: pending !== null && (
      <CategoryConfirmation
        team={pending.team}
        action={t.restriction.confirmCategory}
        confirm={() => void confirm()}
        close={close}
      />
    ),
  };
}
