import { Button, Group, Radio, Stack, Textarea, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import {
  IconAlertTriangle,
  IconCircleCheck,
  IconCircleDashed,
  IconCircleMinus,
  IconMessage,
  IconSos,
} from '@tabler/icons-react';
import { useState } from 'react';
import type { StaffAlertDelivery, StaffAlertRecipient, StaffAnswer } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { newId } from '@/lib/ids';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import { FormDialog, useForm } from '@/ui/Form';
import { fold } from '@/ui/inputs/pickerOptions';
import { RelativeTime } from '@/ui/RelativeTime';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { Table } from '@/ui/Table';

type Status = StaffAlertRecipient['status'];

/** Those who need attention come first. */
const statuses = ['need_help', 'other', 'unreached', 'silent', 'cannot_work', 'can_work'] as const;

const statusStyles = {
  need_help: { tone: 'bad', icon: IconSos },
  other: { tone: 'busy', icon: IconMessage },
  unreached: { tone: 'risk', icon: IconAlertTriangle },
  silent: { tone: 'idle', icon: IconCircleDashed },
  cannot_work: { tone: 'risk', icon: IconCircleMinus },
  can_work: { tone: 'good', icon: IconCircleCheck },
} as const;

export function StatusBadge({ status }: { status: Status }) {
  const messages = useText().staffAlerts;
  return <ToneBadge {...statusStyles[status]} filled={status === 'need_help'} label={messages.statuses[status]} />;
}

/** Shows an answer as it was written, with its time and how it came. */
export function AnswerLine({ answer }: { answer: StaffAnswer }) {
  const { text, choice, at, channel, recordedBy, owners, isCopy } = answer;
  const messages = useText().staffAlerts;
  return (
    <div style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
      {text ?? messages.statuses[choice]}{' '}
      <span className="muted">
        · <RelativeTime at={at} timed /> ·{' '}
        {recordedBy === undefined ? channel : messages.recordedBy({ name: recordedBy })}
        {owners && ` · ${messages.numberOf({ names: owners.join(', ') })}`}
        {isCopy === true && ` · ${messages.copied}`}
      </span>
    </div>
  );
}

export function DeliveryLine({ delivery: { channel, status, reason } }: { delivery: StaffAlertDelivery }) {
  const messages = useText().staffAlerts;
  return (
    <div style={{ overflowWrap: 'anywhere' }}>
      {channel}: {messages.deliveries[status]}
      {reason !== undefined && <div className="muted">{reason}</div>}
    </div>
  );
}

interface RecipientsProps {
  id: string;
  recipients: readonly StaffAlertRecipient[];
  mayAnswer: boolean;
}

/** Lists the recipients of a staff alert by what they have answered, with a filter for each status. */
export function Recipients({ id, recipients, mayAnswer }: RecipientsProps) {
  const messages = useText().staffAlerts;
  const [filter, setFilter] = useState<Status | null>(null);
  const [search, setSearch] = useInputState('');
  const [answering, setAnswering] = useState<StaffAlertRecipient | null>(null);
  const nameOf = ({ name, isMissing }: StaffAlertRecipient) => (isMissing === true ? messages.missingRecord : name);
  const having = (wanted: Status) => recipients.filter(({ status }) => status === wanted);
  const list = useShowMore(
    (filter === null ? statuses.flatMap(having) : having(filter)).filter(({ name, phone = '' }) =>
      fold(`${name} ${phone}`).includes(fold(search)),
    ),
    50,
  );
  return (
    <Stack gap="xs">
      <Group gap={4} role="group" aria-label={messages.show}>
        {[null, ...statuses].map((status) => (
          <Button
            key={status ?? ''}
            size="compact-sm"
            variant={status === filter ? 'light' : 'default'}
            aria-pressed={status === filter}
            onClick={() => {
              setFilter(status);
            }}
          >
            {status === null ? messages.all : messages.statuses[status]}{' '}
            {(status === null ? recipients : having(status)).length}
          </Button>
        ))}
      </Group>
      <TextInput aria-label={messages.search} placeholder={messages.search} value={search} onChange={setSearch} />
      <Table
        variant="multiline"
        label={messages.recipients}
        columns={[
          { label: messages.recipient, rowHeader: true },
          { label: messages.answer },
          { label: messages.delivery },
          { label: messages.record, hidden: true },
        ]}
        rows={list.shown.map((recipient) => ({
          key: recipient.id,
          cells: [
            <div key="name">
              {nameOf(recipient)}
              {recipient.isMissing === true && <div className="muted">{messages.missingRecordHint}</div>}
              <div className="muted num" style={{ whiteSpace: 'nowrap' }}>
                {recipient.phone}
              </div>
            </div>,
            <div key="answers">
              <StatusBadge status={recipient.status} />
              {recipient.answers.map((answer) => (
                <AnswerLine key={answer.id} answer={answer} />
              ))}
            </div>,
            recipient.deliveries.length === 0 && !recipient.hasAnswered && recipient.isMissing !== true
              ? messages.noAddress
              : recipient.deliveries.map((delivery, i) => <DeliveryLine key={i} delivery={delivery} />),
            mayAnswer && (
              <Button
                key="record"
                size="compact-xs"
                variant="subtle"
                aria-label={messages.recordFor({ name: nameOf(recipient) })}
                onClick={() => {
                  setAnswering({ ...recipient, name: nameOf(recipient) });
                }}
              >
                {messages.record}
              </Button>
            ),
          ],
        }))}
      />
      <ShowMore state={list} />
      {answering !== null && (
        <AnswerDialog
          id={id}
          recipient={answering}
          onClose={() => {
            setAnswering(null);
          }}
        />
      )}
    </Stack>
  );
}

const choices = ['can_work', 'cannot_work', 'need_help', 'other'] as const;

/** Records an answer that came another way, such as by telephone. */
function AnswerDialog({ id, recipient, onClose }: { id: string; recipient: StaffAlertRecipient; onClose: () => void }) {
  const messages = useText().staffAlerts;
  const [answerId] = useState(() => newId());
  const [chosen, setChosen] = useState('');
  const [text, setText] = useInputState('');
  const choice = choices.find((value) => value === chosen);
  const form = useForm(
    () =>
      choice !== undefined &&
      post('/staff-alerts/{id}/answers', {
        path: { id },
        body: { id: answerId, person: recipient.id, choice, text },
      }).then(onClose),
    { inlineError: true },
  );
  return (
    <FormDialog
      title={messages.recordFor({ name: recipient.name })}
      form={form}
      submitLabel={messages.saveAnswer}
      disabled={choice === undefined}
      onClose={onClose}
      onCancel={onClose}
    >
      <Radio.Group label={messages.answer} value={chosen} onChange={setChosen}>
        <Stack gap="xs" mt={4}>
          {choices.map((value) => (
            <Radio key={value} value={value} label={messages.statuses[value]} />
          ))}
        </Stack>
      </Radio.Group>
      <Textarea label={messages.note} maxLength={2000} value={text} onChange={setText} />
    </FormDialog>
  );
}
