import { PasswordInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import type { InviteRequest, Invites } from '@/bridge/api.gen';
import { RefInput } from '@/records/fields/RefInput';
import { useText } from '@/state/language';
import { Form, FormError, SubmitButton, useForm } from '@/ui/Form';
import classes from './sync.module.css';

interface SpareInviteFormProps {
  /** How this laptop can invite. */
  method: Exclude<Invites['method'], 'node'>;
  /** Creates and shows the invite. It rejects if the invite is refused. */
  create: (request: InviteRequest) => Promise<void>;
}

/**
 * The form with which this laptop invites a spare laptop without a node. It asks for the user and, unless this laptop is authorised, the
 * recovery key, and passes them to `create`. If this laptop cannot invite at all, it only says so.
 */
export function SpareInviteForm({ method, create }: SpareInviteFormProps) {
  const t = useText();
  const [person, setPerson] = useState<{ id: string; name: string } | null>(null);
  const [recoveryKey, setRecoveryKey] = useInputState('');
  const needsKey = method === 'recovery_key';
  const form = useForm(
    async () => {
      if (person === null) return;
      await create({ role: 'desktop', person: person.id, ...(needsKey ? { recoveryKey } : {}) });
      setRecoveryKey('');
    },
    { inlineError: true },
  );
  if (method === 'none') return <p className={classes.said}>{t.admission.unavailable}</p>;
  return (
    <>
      <p className={classes.said}>{needsKey ? t.admission.introKey : t.admission.introAuthorised}</p>
      <Form
        form={form}
        className={classes.form}
        aria-label={t.admission.form}
        disabled={person === null || (needsKey && recoveryKey.trim() === '')}
      >
        <RefInput
          label={t.sync.invitePerson}
          description={t.admission.personHint}
          target="person"
          value={person?.id ?? null}
          display={person?.name ?? ''}
          onChange={(id, name) => {
            setPerson(id === null ? null : { id, name });
          }}
        />
        {needsKey && (
          <PasswordInput
            visibilityToggleButtonProps={{ 'aria-label': t.setup.toggleVisibility }}
            label={t.admission.recoveryKey}
            description={t.admission.recoveryKeyHint}
            placeholder="HK1-…"
            autoComplete="off"
            spellCheck={false}
            w={460}
            maw="100%"
            error={form.error !== null}
            styles={{ innerInput: { fontFamily: 'var(--hf-code)' } }}
            value={recoveryKey}
            onChange={setRecoveryKey}
          />
        )}
        <SubmitButton>{t.sync.createInvite}</SubmitButton>
        <FormError error={form.error} />
      </Form>
    </>
  );
}
