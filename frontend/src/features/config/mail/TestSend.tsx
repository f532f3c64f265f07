import { Alert, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ExampleMail, TestMail } from '@/bridge/api.gen';
import { get, post } from '@/bridge/http';
import { useText } from '@/state/language';
import { Form, FormError, SubmitButton, useForm } from '@/ui/Form';
import shared from '../editors.module.css';
import classes from './mail.module.css';

const pollMs = 1000;

/** Has the leader send an example email to an address, and shows what the mail server answered. */
export function TestSend({ example }: { example: ExampleMail }) {
  const messages = useText().mailDesign.test;
  const [to, setTo] = useInputState('');
  const [requested, setRequested] = useState<TestMail>();
  const form = useForm(
    async () => {
      setRequested(undefined);
      setRequested(await post('/mail/test', { body: { ...example, to } }));
    },
    { inlineError: true },
  );
  const latest = useQuery({
    queryKey: ['testMail', requested?.id],
    queryFn: ({ signal }) => get('/mail/test', { signal }),
    enabled: requested !== undefined,
    refetchInterval: ({ state }) => (state.data?.state === 'sent' || state.data?.state === 'failed' ? false : pollMs),
  }).data;
  const outcome = latest ?? requested;
  return (
    <Form
      form={form}
      className={shared.section}
      aria-label={messages.title}
      // The recipient is not part of the file, so typing it must not count as an edit.
      onInput={(event) => {
        event.stopPropagation();
      }}
    >
      <h3 className={shared.title}>{messages.title}</h3>
      <p className={shared.hint}>{messages.hint}</p>
      <div className={classes.send}>
        <TextInput
          size="xs"
          label={messages.to}
          inputMode="email"
          autoComplete="email"
          maxLength={254}
          value={to}
          onChange={setTo}
        />
        <SubmitButton size="xs" variant="default">
          {messages.send}
        </SubmitButton>
      </div>
      <FormError error={form.error} />
      <div role="status">
        {outcome?.state === 'waiting' && messages.waiting}
        {outcome?.state === 'sent' && messages.sent({ address: outcome.to })}
      </div>
      {outcome?.state === 'failed' && (
        <Alert color="red" title={messages.failed({ address: outcome.to })}>
          {outcome.reason}
          {outcome.response !== undefined && <p className={`mono ${classes.response ?? ''}`}>{outcome.response}</p>}
        </Alert>
      )}
    </Form>
  );
}
