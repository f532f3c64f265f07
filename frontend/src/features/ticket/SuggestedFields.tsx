import type { FieldSuggestion, TicketView } from '@/bridge/api.gen';
import { FieldSuggestions } from '@/entities/ticket/FieldSuggestions';
import { fieldLabel } from '@/lib/i18n';
import { useCategoryConfirmation } from '@/records/restriction/useCategoryConfirmation';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { mutationsFor, rawText } from '@/state/mutations';

/** Suggests the category, service and team that an unfinished ticket lacks, and saves the accepted ones as one edit. */
export function SuggestedFields({ ticket, edits }: { ticket: TicketView; edits: RecordEdits }) {
  const t = useText();
  const mayAssign = useMay('ticket.assign');
  const { saveCategory, confirmation } = useCategoryConfirmation(ticket);
  if (ticket.status.phase !== 'open' && ticket.status.phase !== 'paused') return null;
  const empty = ticket.fields.filter(({ name, value }) => (value ?? '') === '' && (name !== 'team' || mayAssign));
  const accept = (accepted: readonly FieldSuggestion[]) => {
    const changes = accepted.flatMap(({ field: name, value }) =>
      empty.filter((field) => field.name === name).flatMap((field) => mutationsFor(field, field, value)),
    );
    const category = accepted.find(({ field }) => field === 'category')?.value ?? '';
    const display = accepted.length === 1 ? accepted[0]?.display : '…';
    void saveCategory(category, (undo) => edits.save('edit', changes, { display, ...undo }));
  };
  return (
    <>
      <FieldSuggestions
        title={ticket.title}
        description={rawText(ticket.fields.find(({ name }) => name === 'description')?.value)}
        ticket={ticket.id}
        emptyFields={empty.map(({ name, label }) => ({ name, label: fieldLabel(t, label) }))}
        onAccept={accept}
      />
      {confirmation}
    </>
  );
}
