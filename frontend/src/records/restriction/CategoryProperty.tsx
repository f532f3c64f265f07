import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { FieldView, RecordView, Ref } from '@/bridge/api.gen';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import { toast, toastError } from '@/state/toasts';
import { Property } from '../fields/Property';
import { CategoryConfirmation } from './CategoryWarning';
import { optionsQuery } from './restriction';

interface CategoryPropertyProps {
  record: RecordView;
  field: FieldView;
  edits: RecordEdits;
}

/** Shows and edits a ticket's category. A category that would restrict the ticket is saved only after a confirmation. */
export function CategoryProperty({ record, field, edits }: CategoryPropertyProps) {
  const t = useText();
  const client = useQueryClient();
  const [pending, setPending] = useState<{ team: Ref; save: () => Promise<boolean> } | null>(null);
  const setField: RecordEdits['setField'] = async (edited, before, value, options) => {
    const category = rawText(value);
    if (record.restrictedTo !== undefined || category === '' || category === rawText(edited.value))
      return edits.setField(edited, before, value, options);
    try {
      const team = (await client.fetchQuery(optionsQuery({ kind: record.kind, category }))).default;
      if (team === undefined) return await edits.setField(edited, before, value, options);
      // Undo is not offered, because restoring the category would not lift the restriction.
      setPending({ team, save: () => edits.setField(edited, before, value, { ...options, final: true }) });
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
    if (pending !== null && (await pending.save()))
      toast({ tone: 'good', message: t.restriction.done({ team: pending.team.title }) });
  };
  return (
    <>
      <Property recordId={record.id} kind={record.kind} field={field} edits={{ ...edits, setField }} />
      {pending !== null && (
        <CategoryConfirmation
          team={pending.team}
          action={t.restriction.confirmCategory}
          confirm={() => void confirm()}
          close={close}
        />
      )}
    </>
  );
}
