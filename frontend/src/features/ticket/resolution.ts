import type { FieldView, TicketView } from '@/bridge/api.gen';
import { rawText } from '@/state/mutations';

/** Returns the resolution field if it ends the conversation, which it does while the ticket is resolved or closed and the field has text. */
export function shownResolution({ status, fields }: TicketView): FieldView | undefined {
  if (status.phase !== 'resolved' && status.phase !== 'closed') return undefined;
  return fields.find((field) => field.name === 'resolution_text' && rawText(field.value) !== '');
}
