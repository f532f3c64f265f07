import { TextInput } from '@mantine/core';
import { useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import type { TicketDraft } from '@/state/ticketDrafts';
import { PendingFiles } from '@/records/attachments/PendingFiles';
import { MarkdownEditor } from '@/records/fields/MarkdownEditor';

interface CarriedTicketProps {
  draft: TicketDraft;
  onChange: (draft: TicketDraft) => void;
  /** false if the form asks for the title in a question of its own */
  showsTitle: boolean;
}

/** Shows and edits, in a request form, the title, description and files that were entered under New request. */
export function CarriedTicket({ draft, onChange, showsTitle }: CarriedTicketProps) {
  const t = useText();
  const setValue = (name: string, value: string) => {
    onChange({ ...draft, values: { ...draft.values, [name]: value } });
  };
  return (
    <>
      {showsTitle && (
        <TextInput
          label={t.ordering.title}
          description={t.ordering.titleHint}
          value={rawText(draft.values['title'])}
          onChange={(event) => {
            setValue('title', event.currentTarget.value);
          }}
          autoComplete="off"
        />
      )}
      <MarkdownEditor
        label={t.ordering.details}
        showLabel
        pictures
        minRows={3}
        value={rawText(draft.values['description'])}
        onChange={(text) => {
          setValue('description', text);
        }}
      />
      <PendingFiles
        items={draft.files ?? []}
        onChange={(files) => {
          onChange({ ...draft, files });
        }}
      />
    </>
  );
}
