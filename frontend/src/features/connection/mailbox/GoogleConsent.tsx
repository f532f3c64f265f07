import { Anchor, Group, Stack, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useMutation } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { GoogleConsentPage } from '@/bridge/api.gen';
import { connectionApi } from '@/bridge/connections';
import { openLink } from '@/bridge/window';
import { followExternalLink } from '@/records/externalLinks';
import { useText } from '@/state/language';
import { toastError, describeError } from '@/state/toasts';
import { Form, FormError, SubmitButton, useForm } from '@/ui/Form';

const pollMs = 1000;

interface GoogleConsentProps {
  id: string;
  /** whether the mailbox already has a secret */
  isConnected: boolean;
  onGranted?: () => void;
}

/** Lets a person sign in with Google for a mailbox. The client secret is never kept as a draft. */
export function GoogleConsent({ id, isConnected, onGranted }: GoogleConsentProps) {
  const t = useText();
  const messages = t.mailboxSetup.consent;
  const [clientSecret, setClientSecret] = useInputState('');
  const [granted, setGranted] = useState(false);
  const [page, setPage] = useState<GoogleConsentPage>();
  const form = useForm(
    async () => {
      setPage(undefined);
      const started = await connectionApi.startGoogleConsent(id, clientSecret);
      setPage(started);
      setGranted(false);
      openLink(started.url).catch(toastError);
    },
    { inlineError: true },
  );
  return (
    <Stack gap="sm">
      <Form form={form}>
        <Group align="end" maw={640}>
          <TextInput
            flex={1}
            type="password"
            autoComplete="new-password"
            required
            label={t.connections.secrets.client}
            description={isConnected ? messages.kept : t.connections.sealed}
            value={clientSecret}
            onChange={setClientSecret}
          />
          <SubmitButton variant={isConnected ? 'default' : 'filled'}>{messages.signIn}</SubmitButton>
        </Group>
      </Form>
      <FormError error={form.error} />
      {page !== undefined && (
        <PendingConsent
          key={page.url}
          id={id}
          page={page}
          onGranted={() => {
            setPage(undefined);
            setClientSecret('');
            setGranted(true);
            onGranted?.();
          }}
        />
      )}
      <div role="status">{granted && messages.granted}</div>
    </Stack>
  );
}

/** Waits for the browser to return from Google, and takes the address that it ended on if it runs on another computer. */
function PendingConsent({ id, page, onGranted }: { id: string; page: GoogleConsentPage; onGranted: () => void }) {
  const messages = useText().mailboxSetup.consent;
  const [address, setAddress] = useInputState('');
  const finish = async (pasted: string) => {
    if ((await connectionApi.finishGoogleConsent(id, pasted)).granted) onGranted();
  };
  const form = useForm(() => finish(address), { inlineError: true });
  const polling = useMutation({ mutationFn: finish, gcTime: 0 });
  const { mutate: poll, submittedAt } = polling;
  const isWaiting = page.listening && !polling.isPending && !polling.isError && !form.pending;
  useEffect(() => {
    const timer = isWaiting ? setTimeout(poll, pollMs, '') : undefined;
    return () => {
      clearTimeout(timer);
    };
  }, [isWaiting, poll, submittedAt]);
  return (
    <Form form={form}>
      <Stack gap="sm" maw={640}>
        <div>
          {messages.continueInBrowser}{' '}
          <Anchor href={page.url} target="_blank" rel="noreferrer" underline="always" onClick={followExternalLink}>
            {messages.openPage}
          </Anchor>
        </div>
        <Group align="end">
          <TextInput
            flex={1}
            type="url"
            autoComplete="off"
            required
            label={messages.address}
            description={page.listening ? messages.addressIfRemote : messages.addressHint}
            value={address}
            onChange={setAddress}
          />
          <SubmitButton variant="default">{messages.finish}</SubmitButton>
        </Group>
        <FormError error={form.error ?? (polling.error && describeError(polling.error))} />
      </Stack>
    </Form>
  );
}
