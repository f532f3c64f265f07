import type { ReactNode } from 'react';
import { useText } from '@/state/language';
import { Dialog } from '@/ui/Dialog';
import { Form, useForm } from '@/ui/Form';

interface NamingDialogProps {
  opened: boolean;
  title: string;
  /** What is wrong with the name. It is shown only after the first attempt to continue. */
  error: string | undefined;
  onContinue: () => unknown;
  onClose: () => void;
  /** Renders the input with the error to show. */
  children: (error: string | undefined) => ReactNode;
}

/** A dialog that asks for the name of something new, and continues only with a valid one. */
export function NamingDialog({ opened, title, error, onContinue, onClose, children }: NamingDialogProps) {
  const t = useText();
  const form = useForm(() => error === undefined && onContinue());
  return (
    <Dialog opened={opened} onClose={onClose} title={title}>
      <Form form={form} noValidate submitLabel={t.configPages.continue} onCancel={onClose}>
        {children(form.tried ? error : undefined)}
      </Form>
    </Dialog>
  );
}
