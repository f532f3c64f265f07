import { Button, Group, Stack, Textarea } from '@mantine/core';
import { useState } from 'react';
import { useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { type UnsavedText, isUnsavedTextList, unsavedTextKey } from '@/state/unsavedText';
import { Dialog } from '@/ui/Dialog';

/** Shows the text that was in an unsaved form when a session ended. It returns at each sign-in until the user discards it. */
export function UnsavedTextDialog() {
  const t = useText();
  const [texts, , discard] = useDraft<UnsavedText[]>(unsavedTextKey, [], isUnsavedTextList);
  const [isClosed, setClosed] = useState(false);
  const close = () => {
    setClosed(true);
  };
  return (
    <Dialog opened={texts.length > 0 && !isClosed} onClose={close} title={t.signIn.unsaved.title}>
      <Stack gap="md">
        <p>{t.signIn.unsaved.hint}</p>
        {texts.map(({ label, text }) => (
          <Textarea key={label + text} label={label || t.signIn.unsaved.title} value={text} readOnly rows={3} />
        ))}
        <Group gap="xs">
          <Button variant="default" onClick={close}>
            {t.signIn.unsaved.keep}
          </Button>
          <Button variant="subtle" color="gray" onClick={discard}>
            {t.signIn.unsaved.discard}
          </Button>
        </Group>
      </Stack>
    </Dialog>
  );
}
