import { TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useText } from '@/state/language';
import { FormDialog, useForm } from '@/ui/Form';

interface ReopenStocktakeProps {
  /** resolves to whether the stock-take was reopened */
  reopen: (reason: string) => Promise<boolean>;
  close: () => void;
}

/** Asks why a completed stock-take is reopened. */
export function ReopenStocktake({ reopen, close }: ReopenStocktakeProps) {
  const t = useText();
  const [reason, setReason] = useInputState('');
  const label = t.term('Reason for reopening');
  const isMissing = reason.trim() === '';
  const form = useForm(async () => {
    if (!isMissing && (await reopen(reason.trim()))) close();
  });
  return (
    <FormDialog form={form} onClose={close} title={t.stock.resume} submitLabel={t.stock.resume} noValidate>
      <p className="muted">{t.stock.reopenHint}</p>
      <TextInput
        label={label}
        required
        data-autofocus
        maxLength={200}
        value={reason}
        onChange={setReason}
        error={form.tried && isMissing ? t.newTicket.missing({ label }) : undefined}
      />
    </FormDialog>
  );
}
