import { Button, Group } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { LocalSignIn } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { ChoosePinForm } from '@/entities/signIn/ChoosePinForm';
import { PinInput } from '@/entities/signIn/PinInput';
import { useText } from '@/state/language';
import { useSignIn } from '@/state/signIn';
import { toast } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { Section } from '@/ui/page';
import { Form, useForm } from '@/ui/Form';

/** Lets the user choose or change their PIN for this computer, and remove it unless a sign-in is required. */
export function SignInSettings() {
  const t = useText();
  const client = useQueryClient();
  const status = useSignIn();
  const [dialog, setDialog] = useState<'choose' | 'remove' | null>(null);
  if (status?.user === undefined) return null;
  const show = (next: typeof dialog) => () => {
    setDialog(next);
  };
  const apply = (next: LocalSignIn) => {
    setDialog(null);
    client.setQueryData(keys.signIn, next);
  };
  const chooseLabel = status.enabled ? t.signIn.changePin : t.signIn.choosePin;
  return (
    <Section
      title={t.signIn.section}
      hint={status.enabled ? t.signIn.enabledHint({ count: status.idleMinutes }) : t.signIn.disabledHint}
    >
      <Group gap="xs">
        <Button variant="default" onClick={show('choose')}>
          {chooseLabel}
        </Button>
        {status.enabled && !status.required && (
          <Button variant="default" onClick={show('remove')}>
            {t.signIn.removePin}
          </Button>
        )}
      </Group>
      <Dialog opened={dialog === 'choose'} onClose={show(null)} title={chooseLabel}>
        <ChoosePinForm
          status={status}
          person={status.user}
          proof={status.enabled ? 'current' : 'none'}
          onChosen={(next) => {
            apply(next);
            toast({ tone: 'good', message: t.signIn.pinSaved });
          }}
          onCancel={show(null)}
        />
      </Dialog>
      <Dialog opened={dialog === 'remove'} onClose={show(null)} title={t.signIn.removePin}>
        <RemovePinForm onRemoved={apply} />
      </Dialog>
    </Section>
  );
}

/** Asks for the current PIN and turns the sign-in off. */
function RemovePinForm({ onRemoved }: { onRemoved: (status: LocalSignIn) => void }) {
  const t = useText();
  const [pin, setPin] = useState('');
  const form = useForm(() => post('/sign-in/pin/remove', { body: { pin } }).then(onRemoved), { inlineError: true });
  return (
    <Form form={form} disabled={pin === ''} submitLabel={t.signIn.removePin} submitProps={{ size: 'sm' }}>
      <PinInput label={t.signIn.currentPin} description={t.signIn.removeHint} value={pin} onChange={setPin} />
    </Form>
  );
}
