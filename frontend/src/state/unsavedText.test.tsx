import { MantineProvider, PasswordInput, Textarea, TextInput } from '@mantine/core';
import { fireEvent, render, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { dropDraft, readDraft, writeDraft } from './drafts';
import { rescueUnsavedText, unsavedTextKey, watchTyping } from './unsavedText';

it('rescues typed text that no draft holds, but no secret', () => {
  const stop = watchTyping();
  render(
    <MantineProvider>
      <form>
        <TextInput label="Reason" />
        <TextInput label="Name" defaultValue="not typed" />
        <Textarea label="Note" />
        <PasswordInput label="Password" visible />
      </form>
    </MantineProvider>,
  );
  writeDraft('note', { text: 'In a draft' });
  for (const [label, value] of Object.entries({ Reason: 'Too expensive', Note: 'In a draft', Password: 'secret' }))
    fireEvent.input(screen.getByLabelText(label), { target: { value } });
  rescueUnsavedText();
  rescueUnsavedText();
  expect(readDraft(unsavedTextKey)).toEqual([{ label: 'Reason', text: 'Too expensive' }]);
  stop();
  for (const key of ['note', unsavedTextKey]) dropDraft(key);
});
