import { Alert, Button, Group, Stack } from '@mantine/core';
import { IconBarbell, IconCircleX, IconInbox, IconPlayerStop, IconSend } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { StaffAlertProgress } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { liveQuery } from '@/bridge/liveQuery';
import type { SectionProps } from '@/records/feature';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { ToneBadge } from '@/ui/badges';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { FormDialog, useForm } from '@/ui/Form';
import { Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import { ChannelChoice, optionsQuery } from './ChannelChoice';
import { AnswerLine, DeliveryLine, Recipients, StatusBadge } from './Recipients';

const stateStyles = {
  sending: { tone: 'busy', icon: IconSend },
  sent: { tone: 'busy', icon: IconInbox },
  stopped: { tone: 'idle', icon: IconPlayerStop },
  ended: { tone: 'idle', icon: IconCircleX },
} as const;

const countSilent = ({ recipients }: StaffAlertProgress) => recipients.filter(({ hasAnswered }) => !hasAnswered).length;

/** Shows how far a staff alert has come and who has answered, and offers to resend or stop it. */
export function StaffAlertAnswers({ record: { id } }: SectionProps) {
  const query = useQuery(liveQuery('/staff-alerts/{id}', { path: { id } }, ({ state }) => state !== 'ended'));
  return <Loaded query={query}>{(progress) => <Progress id={id} progress={progress} />}</Loaded>;
}

function Progress({ id, progress }: { id: string; progress: StaffAlertProgress }) {
  const t = useText();
  const messages = t.staffAlerts;
  const [resent, setResent] = useState<number | null>(null);
  const { state, recipients, unmatched, waiting, rounds } = progress;
  const silent = countSilent(progress);
  return (
    <>
      <Stack gap="xs">
        <Group gap="xs">
          <ToneBadge filled {...stateStyles[state]} label={messages.states[state]} />
          {progress.isExercise && <ToneBadge filled tone="accent" icon={IconBarbell} label={t.continuity.exercise} />}
          <span className="muted">
            {messages.orderedBy({ rounds, name: progress.orderedBy })} <RelativeTime at={progress.orderedAt} timed />
            {waiting > 0 && ` · ${messages.waiting({ count: waiting })}`}
          </span>
        </Group>
        <div style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>{progress.message}</div>
        {progress.rooms.map((delivery, i) => (
          <DeliveryLine key={i} delivery={delivery} />
        ))}
        {progress.warnings.map((warning) => (
          <Alert key={warning} color="red">
            {warning}
          </Alert>
        ))}
        <Group gap="xs">
          {progress.mayResend && silent > 0 && (
            <Button
              size="xs"
              onClick={() => {
                setResent(rounds);
              }}
            >
              {messages.resend}
            </Button>
          )}
          {progress.mayStop && (
            <ConfirmButton
              danger
              label={messages.stop}
              message={messages.stopWarning}
              onConfirm={() => void post('/staff-alerts/{id}/stop', { path: { id } }).catch(toastError)}
            />
          )}
        </Group>
      </Stack>
      {unmatched.length > 0 && (
        <Section title={messages.unmatched} hint={messages.unmatchedHint}>
          {unmatched.map((answer) => (
            <div key={answer.id}>
              {answer.choice !== 'other' && <StatusBadge status={answer.choice} />}
              <AnswerLine answer={answer} />
            </div>
          ))}
        </Section>
      )}
      <Section
        title={messages.answers}
        hint={messages.answered({ count: recipients.length - silent, total: recipients.length })}
      >
        <Recipients id={id} recipients={recipients} mayAnswer={progress.mayAnswer} />
      </Section>
      {resent !== null && (
        <ResendDialog
          id={id}
          progress={progress}
          rounds={resent}
          onClose={() => {
            setResent(null);
          }}
        />
      )}
    </>
  );
}

interface ResendDialogProps {
  id: string;
  progress: StaffAlertProgress;
  /** the number of rounds when the dialog was opened, so that a colleague's resend in the meantime is not repeated */
  rounds: number;
  onClose: () => void;
}

function ResendDialog({ id, progress, rounds, onClose }: ResendDialogProps) {
  const messages = useText().staffAlerts;
  const options = useQuery(optionsQuery());
  const [chosen, setChosen] = useState(progress.channels);
  const channels = chosen.filter((channel) => options.data?.channels.some((c) => c.id === channel));
  const form = useForm(
    () => post('/staff-alerts/{id}/resend', { path: { id }, body: { rounds, channels } }).then(onClose),
    { inlineError: true },
  );
  return (
    <FormDialog
      title={messages.resend}
      form={form}
      submitLabel={messages.sendNow}
      disabled={channels.length === 0}
      onClose={onClose}
      onCancel={onClose}
    >
      <p>{messages.resendHint({ count: countSilent(progress) })}</p>
      <Loaded query={options}>
        {(data) => <ChannelChoice channels={data.channels} value={channels} onChange={setChosen} />}
      </Loaded>
    </FormDialog>
  );
}
