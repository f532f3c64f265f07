import { Group, Stack, TextInput } from '@mantine/core';
import { IconAlertTriangle, IconCheck, IconCircleX, IconClock, IconMinus } from '@tabler/icons-react';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { MailboxTestStep } from '@/bridge/api.gen';
import { connectionApi, connectionQueries } from '@/bridge/connections';
import { queries } from '@/bridge/queries';
import type { SectionProps } from '@/records/feature';
import { mayCreate, useKind } from '@/records/kinds';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { Form, FormError, SubmitButton, useForm } from '@/ui/Form';
import { describeError } from '@/state/toasts';
import classes from '../setup.module.css';

const stepBadges = {
  pending: { tone: 'idle', icon: IconClock },
  passed: { tone: 'good', icon: IconCheck },
  warning: { tone: 'risk', icon: IconAlertTriangle },
  failed: { tone: 'bad', icon: IconCircleX },
  skipped: { tone: 'idle', icon: IconMinus },
} as const;

/** Holds the recipient of the test email, which is the user's own address at first, and starts the test of the mailbox with an id. */
export function useTestRunner() {
  const client = useQueryClient();
  const me = useMyself();
  const person = useQuery({ ...queries.basicRecord(me?.id ?? ''), enabled: me !== null }).data;
  const [typed, setRecipient] = useState<string>();
  const recipient = typed ?? rawText(person?.fields.find(({ name }) => name === 'email')?.value);
  const starting = useMutation({
    mutationFn: async (id: string) => {
      await connectionApi.testMailbox(id, recipient);
      await client.invalidateQueries({ queryKey: connectionQueries.mailboxTest(id).queryKey });
    },
  });
  return { recipient, setRecipient, starting };
}

export type TestRunner = ReturnType<typeof useTestRunner>;

/** The input for the recipient of the test email. */
export function TestRecipient({ runner }: { runner: TestRunner }) {
  const messages = useText().mailboxSetup.test;
  return (
    <TextInput
      flex={1}
      inputMode="email"
      label={messages.recipient}
      description={messages.recipientHint}
      value={runner.recipient}
      onChange={(event) => {
        runner.setRecipient(event.currentTarget.value);
      }}
    />
  );
}

/** Starts a mailbox's test, and shows the result of each step of the latest one. */
export function MailboxTest({ id, runner }: { id: string; runner: TestRunner }) {
  const messages = useText().mailboxSetup.test;
  const query = useQuery(connectionQueries.mailboxTest(id));
  const { state = 'none', node = '', at, steps = [] } = query.data ?? {};
  // The runner holds the request, because the steps before this one start tests too.
  const form = useForm(() => {
    runner.starting.mutate(id);
  });
  const error = runner.starting.error ?? query.error;
  return (
    <Stack gap="sm">
      <div className="muted">{messages.where}</div>
      <Form form={form}>
        <Group align="end" maw={640}>
          <TestRecipient runner={runner} />
          <SubmitButton variant="default" loading={runner.starting.isPending}>
            {messages.run}
          </SubmitButton>
        </Group>
      </Form>
      <FormError error={error && describeError(error)} />
      <Group gap="xs">
        <b role="status">
          {state === 'waiting' ? messages.waiting : state !== 'none' && messages.states[state]({ node })}
        </b>
        {at !== undefined && <RelativeTime at={at} />}
      </Group>
      {state === 'waiting' && <div className="muted">{messages.waitingHint}</div>}
      <div className={`${classes.columns ?? ''} ${classes.results ?? ''}`}>
        {(['in', 'out'] as const).map((direction) => (
          <TestSteps key={direction} steps={steps.filter((step) => step.direction === direction)} />
        ))}
      </div>
    </Stack>
  );
}

/** Lists the steps of one direction. Renders nothing if there are none. */
function TestSteps({ steps }: { steps: readonly MailboxTestStep[] }) {
  const t = useText();
  const messages = t.mailboxSetup.test;
  if (steps[0] === undefined) return null;
  const title = t.connections.directions[steps[0].direction];
  return (
    <div>
      <h3>{title}</h3>
      <ul aria-label={title}>
        {steps.map(({ name, status, explanation, response }) => (
          <li key={name}>
            <Group justify="space-between" gap="xs">
              <span>{messages.steps[name]}</span>
              <ToneBadge {...stepBadges[status]} label={messages.statuses[status]} />
            </Group>
            {explanation !== undefined && (
              <div className={status === 'failed' || status === 'warning' ? undefined : 'muted'}>{explanation}</div>
            )}
            {response !== undefined && <div className="muted">{t.errors.technicalDetail({ detail: response })}</div>}
          </li>
        ))}
      </ul>
    </div>
  );
}

/** The test on a mailbox's page. Renders nothing without permission. */
export function MailboxTestSection({ record }: SectionProps) {
  const messages = useText().mailboxSetup.test;
  const runner = useTestRunner();
  if (!mayCreate(useKind('mailbox'))) return null;
  return (
    <Section title={messages.title}>
      <MailboxTest id={record.id} runner={runner} />
    </Section>
  );
}
