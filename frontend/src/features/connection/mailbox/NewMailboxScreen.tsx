import { Button, Group, Radio, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { ConnectionView } from '@/bridge/api.gen';
import { connectionApi, connectionQueries } from '@/bridge/connections';
import { mayCreate, useKind, useRecordPath } from '@/records/kinds';
import { useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { Page, Section } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { TextButton } from '@/ui/buttons';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import { useConnection } from '../ConnectionStatus';
import { GoogleConsent } from './GoogleConsent';
import classes from '../setup.module.css';
import { MailboxSettings, type TypedSecrets } from './MailboxSettings';
import { MailboxTest, type TestRunner, useTestRunner } from './MailboxTest';
import { emptyDraft, isMailboxDraft, type MailboxDraft, providerForms, providers, settingsOf } from './providers';
import { createPausedMailbox, updateMailbox } from './saveMailbox';

const noSecrets: TypedSecrets = { own: '', relay: '' };

/** The guided setup of a mailbox. */
export function NewMailboxScreen() {
  const t = useText();
  const kind = useKind('mailbox');
  const query = useQuery(connectionQueries.all());
  return (
    <Page title={t.kinds.mailbox.create}>
      <Loaded query={query}>
        {({ connections }) =>
          mayCreate(kind) ? <MailboxSetup connections={connections} /> : <p className="muted">{t.record.notAllowed}</p>
        }
      </Loaded>
    </Page>
  );
}

/** Leads through the provider, the settings and the test. It resumes an earlier setup unless that mailbox is active or gone by now. */
function MailboxSetup({ connections }: { connections: readonly ConnectionView[] }) {
  const t = useText();
  const messages = t.mailboxSetup;
  const isResumable = (value: unknown): value is MailboxDraft =>
    isMailboxDraft(value) &&
    (value.id === '' || connections.some(({ connection, paused }) => paused && connection.id === value.id));
  const [draft, setDraft, dropDraft, restored] = useDraft('mailbox-setup', emptyDraft, isResumable);
  const [secrets, setSecrets] = useState(noSecrets);
  const runner = useTestRunner();
  const hasSecret = useConnection(draft.id)?.hasSecret === true;
  const save = async () => {
    const settings = settingsOf(draft);
    const id = draft.id || (await createPausedMailbox(settings));
    if (draft.id === '') setDraft({ ...draft, id });
    else await updateMailbox(id, settings);
    // A secret is bound to the servers, so it is saved again with them.
    const isTyped = providerForms[draft.provider].secret !== undefined;
    if (isTyped && secrets.own !== '') await connectionApi.setSecret(id, secrets.own);
    if (settings['relay_account'] !== null && secrets.relay !== '')
      await connectionApi.setRelaySecret(id, secrets.relay);
    if (isTyped || hasSecret) await runner.starting.mutateAsync(id);
    setDraft({ ...draft, id, step: 'test' });
  };
  return (
    <div className={classes.setup}>
      <ol className={classes.progress} aria-label={messages.progress}>
        {(['provider', 'settings', 'test'] as const).map((step) => (
          <li key={step} aria-current={step === draft.step ? 'step' : undefined}>
            {step === 'provider' && draft.step !== step ? messages.providers[draft.provider] : messages.steps[step]}
          </li>
        ))}
      </ol>
      {restored && (
        <div className="muted">
          {t.newTicket.restored}{' '}
          <TextButton
            onClick={() => {
              dropDraft();
              setSecrets(noSecrets);
            }}
          >
            {t.newTicket.startOver}
          </TextButton>
        </div>
      )}
      {draft.step === 'provider' && (
        <ProviderChoice
          draft={draft}
          onDraft={(next) => {
            // One provider's secret must not be sent to another.
            if (next.provider !== draft.provider) setSecrets({ ...secrets, own: '' });
            setDraft(next);
          }}
        />
      )}
      {draft.step === 'settings' && (
        <MailboxSettings
          draft={draft}
          onDraft={setDraft}
          secrets={secrets}
          onSecrets={setSecrets}
          runner={runner}
          save={save}
        />
      )}
      {draft.step === 'test' && <TestAndActivate draft={draft} onDraft={setDraft} runner={runner} onDone={dropDraft} />}
    </div>
  );
}

interface StepProps {
  draft: MailboxDraft;
  onDraft: (draft: MailboxDraft) => void;
}

/** The first step of the setup. */
function ProviderChoice({ draft, onDraft }: StepProps) {
  const messages = useText().mailboxSetup;
  const form = useForm(() => {
    onDraft({ ...draft, step: 'settings' });
  });
  return (
    <Form form={form}>
      <Radio.Group
        label={messages.chooseProvider}
        value={draft.provider}
        onChange={(value) => {
          onDraft({ ...draft, provider: providers.find((one) => one === value) ?? draft.provider });
        }}
      >
        <Stack my="md" maw={640}>
          {providers.map((provider) => (
            <Radio
              key={provider}
              value={provider}
              label={messages.providers[provider]}
              description={messages.providerHints[provider]}
            />
          ))}
        </Stack>
      </Radio.Group>
      <SubmitButton>{messages.continue}</SubmitButton>
    </Form>
  );
}

/** The last step of the setup: Google's consent if it is needed, the test, and the button that ends the pause. */
function TestAndActivate({ draft, onDraft, runner, onDone }: StepProps & { runner: TestRunner; onDone: () => void }) {
  const messages = useText().mailboxSetup;
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const { id } = draft;
  const hasSecret = useConnection(id)?.hasSecret === true;
  const testState = useQuery(connectionQueries.mailboxTest(id)).data?.state;
  const passed = testState === 'passed';
  const leave = async () => {
    await navigate({ to: pathOf({ id, kind: 'mailbox' }) });
    onDone();
  };
  const activating = useAction(() => updateMailbox(id, { paused: false }), { onSuccess: leave });
  return (
    <div>
      {draft.provider === 'google_consent' && (
        <Section title={messages.consent.title}>
          <GoogleConsent
            id={id}
            isConnected={hasSecret}
            onGranted={() => {
              runner.starting.mutate(id);
            }}
          />
        </Section>
      )}
      <Section title={messages.test.title}>
        <MailboxTest id={id} runner={runner} />
      </Section>
      <p>{messages.stillPaused}</p>
      <Group mt="sm">
        <Button variant={passed ? 'filled' : 'default'} loading={activating.isPending} onClick={activating.run}>
          {passed ? messages.activate : messages.activateUntested}
        </Button>
        <Button
          variant={testState === 'failed' ? 'filled' : 'default'}
          onClick={() => {
            onDraft({ ...draft, step: 'settings' });
          }}
        >
          {messages.editSettings}
        </Button>
        <Button variant="subtle" color="gray" onClick={() => void leave()}>
          {messages.keepPaused}
        </Button>
      </Group>
    </div>
  );
}
