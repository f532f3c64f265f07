import type { ConversationEntry, TicketView } from '@/bridge/api.gen';
import { isErased } from '@/lib/erased';
import { authorOf } from '@/records/authorOf';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { TextButton } from '@/ui/buttons';
import { isCopy } from '../redirect';
import { sideDraft } from './emailDraft';
import { type Forwardable, startForward } from './forward';

interface ActionProps {
  ticket: TicketView;
  /** opens the side draft with a name in the composer */
  openSide: (draftName: string) => void;
}

/** Opens a draft that forwards a message. */
export function ForwardButton({ ticket, message, openSide }: ActionProps & { message: Forwardable }) {
  const t = useText();
  const language = useLanguage();
  if (!useMay('ticket.edit') || isCopy(ticket) || message.text === '' || isErased(message.text)) return null;
  return (
    <TextButton
      onClick={() => {
        openSide(startForward(t, language, ticket, message));
      }}
    >
      {t.correspondence.forward}
    </TextButton>
  );
}

/** The buttons of a reply or note: one to answer in its side conversation, if it has one, and one to forward it. */
export function MessageActions({ ticket, entry, openSide }: ActionProps & { entry: ConversationEntry }) {
  const t = useText();
  const mayEdit = useMay('ticket.edit') && !isCopy(ticket);
  const side = entry.mail?.sideConversation;
  const { item, at, text } = entry;
  // An email can only carry the files of its own ticket. The composer says so.
  const files = entry.on === undefined ? (entry.files ?? []) : [];
  if (!mayEdit || entry.takenBack === true) return null;
  return (
    <>
      {side !== undefined && (
        <TextButton
          onClick={() => {
            openSide(sideDraft(side));
          }}
        >
          {t.correspondence.replyAll}
        </TextButton>
      )}
      <ForwardButton
        ticket={ticket}
        message={{ item, at, text, files, author: authorOf(t, entry.by) }}
        openSide={openSide}
      />
    </>
  );
}
