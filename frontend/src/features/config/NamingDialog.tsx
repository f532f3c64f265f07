import { Button, Group, Stack } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import { useText } from '@/state/language';
import { Dialog } from '@/ui/Dialog';

interface NamingDialogProps {
  opened: boolean;
  title: string;
  /** What is wrong with the name. It is shown only after the first attempt to continue. */
  error: string | undefined;
  onContinue: () => void;
  onClose: () => void;
  /** Renders the input with the error to show. */
  children: (error: string | undefined) => ReactNode;
}

/** A dialog that asks for the name of something new, and continues only with a valid one. */
export function NamingDialog({ opened, title, error, onContinue, onClose, children }: NamingDialogProps) {
  const t = useText();
  const [submitted, setSubmitted] = useState(false);
  return (
    <Dialog opened={opened} onClose={onClose} title={title}>
      <form
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          setSubmitted(true);
          if (error === undefined) onContinue();
        }}
      >
        <Stack gap="sm">
          {children(submitted ? error : undefined)}
          <Group gap={8}>
            <Button type="submit">{t.configPages.continue}</Button>
            <Button variant="subtle" color="gray" onClick={onClose}>
              {t.common.cancel}
            </Button>
          </Group>
        </Stack>
      </form>
    </Dialog>
  );
}
