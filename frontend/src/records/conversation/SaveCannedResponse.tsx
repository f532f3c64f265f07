import { Textarea, TextInput } from '@mantine/core';
import { useDisclosure, useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { newId } from '@/lib/ids';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { TextButton } from '@/ui/buttons';
import { FormDialog, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';
import { placeholderHelp } from '@/records/fields/fieldHelp';

interface SaveCannedResponseProps {
  text: string;
  isNote: boolean;
}

/** The pictures in a text are attachments of its record. */
const picturePattern = /!\[[^\]]*\]\([^)]*\)/g;
const onlyMe = 'me';

/** A button that saves the composer's text as a canned response. */
export function SaveCannedResponse({ text, isNote }: SaveCannedResponseProps) {
  const t = useText();
  const [isOpen, dialog] = useDisclosure();
  const reusable = text.replaceAll(picturePattern, '').trim();
  if (reusable === '') return null;
  return (
    <>
      <TextButton onClick={dialog.open}>{t.cannedResponse.save}</TextButton>
      {isOpen && <SaveDialog text={reusable} isNote={isNote} onClose={dialog.close} />}
    </>
  );
}

function SaveDialog({ text, isNote, onClose }: SaveCannedResponseProps & { onClose: () => void }) {
  const t = useText();
  const messages = t.cannedResponse;
  const [title, setTitle] = useInputState('');
  const [wording, setWording] = useInputState(text);
  const [audience, setAudience] = useState(onlyMe);
  const teams = useQuery(queries.allRecords(['team'], { view: 'all', sort: 'title' })).data ?? [];
  const form = useForm(async () => {
    const fields = { title: title.trim(), response_text: wording, for_notes: isNote };
    await api.create('canned_response', {
      id: newId(),
      fields: audience === onlyMe ? fields : { ...fields, team: audience },
    });
    toast({ tone: 'good', message: messages.saved({ name: title.trim() }) });
    onClose();
  });
  return (
    <FormDialog
      form={form}
      title={messages.save}
      onClose={onClose}
      disabled={title.trim() === ''}
      submitLabel={t.common.save}
    >
      <TextInput label={t.common.name} value={title} onChange={setTitle} maxLength={100} data-autofocus />
      <Textarea
        label={t.configChanges.keys.text}
        description={placeholderHelp(t)}
        value={wording}
        onChange={setWording}
        autosize
        maxRows={10}
        required
      />
      <Select
        label={messages.audience}
        value={audience}
        data={[
          { value: onlyMe, label: messages.onlyMe },
          ...teams.map(({ id, title: label }) => ({ value: id, label })),
        ]}
        onChange={setAudience}
      />
    </FormDialog>
  );
}
