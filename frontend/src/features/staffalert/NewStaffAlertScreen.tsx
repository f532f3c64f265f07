import { Alert, Checkbox, Stack, Textarea, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { StaffAlertAudience, StaffAlertOptions, StaffAlertPreview } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { newId } from '@/lib/ids';
import { mayCreate, useKind, useRecordPath } from '@/records/kinds';
import { useText } from '@/state/language';
import { useMissingSitesWarning } from '@/state/missingSites';
import { Form, FormDialog, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';
import { Page } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { Loaded } from '@/ui/states';
import { ChannelChoice, optionsQuery } from './ChannelChoice';

type Audience = StaffAlertAudience['audience'];

const audiences = ['site', 'department', 'service', 'everybody'] as const;

/** Writes a staff alert, shows whom it would reach, and sends it after a confirmation. */
export function NewStaffAlertScreen() {
  const t = useText();
  const query = useQuery(optionsQuery());
  const maySend = mayCreate(useKind('staff_alert'));
  return (
    <Page title={t.kinds.staff_alert.create} narrow>
      <Loaded query={query}>
        {(options) => (maySend ? <StaffAlertForm options={options} /> : <p className="muted">{t.record.notAllowed}</p>)}
      </Loaded>
    </Page>
  );
}

export function StaffAlertForm({ options }: { options: StaffAlertOptions }) {
  const t = useText();
  const messages = t.staffAlerts;
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const [id] = useState(() => newId());
  const [audience, setAudience] = useState<Audience>('site');
  const [group, setGroup] = useState('');
  const [chosen, setChosen] = useState(options.channels.filter((c) => c.isSuggested).map((c) => c.id));
  const [title, setTitle] = useInputState('');
  const [message, setMessage] = useInputState('');
  const [isExercise, setIsExercise] = useInputState(false);
  const [isConfirming, setIsConfirming] = useState(false);
  const to = { audience, group, channels: chosen.filter((channel) => options.channels.some((c) => c.id === channel)) };
  const hasAudience = audience === 'everybody' || group !== '';
  const preview = useQuery({
    queryKey: [...keys.listOf('person'), 'staff-alert', to],
    queryFn: () => post('/staff-alerts/preview', { body: to }),
    enabled: hasAudience,
  });
  const count = preview.data?.recipients ?? 0;
  const reachable = count - (preview.data?.unreachable.length ?? 0);
  const missingSites = useMissingSitesWarning(preview.data?.missingSites);
  const left = options.textBytes - new TextEncoder().encode(title.trim() + message.trim()).length;
  const form = useForm(() => {
    setIsConfirming(true);
  });
  const confirmation = useForm(
    () =>
      post('/staff-alerts', { body: { ...to, id, title, message, isExercise } }).then((record) =>
        navigate({ to: pathOf(record) }),
      ),
    { inlineError: true },
  );
  const close = () => {
    setIsConfirming(false);
  };
  const groups = { site: options.sites, department: options.departments, service: options.services };
  return (
    <>
      <Form form={form} submitLabel={messages.send} disabled={count === 0 || left < 0 || to.channels.length === 0}>
        <Select
          label={messages.audience}
          description={audience === 'everybody' && messages.everybodyHint}
          value={audience}
          data={audiences.map((value) => ({ value, label: messages.audiences[value] }))}
          onChange={(next) => {
            setAudience(next);
            setGroup('');
          }}
        />
        {audience !== 'everybody' && (
          <Select
            required
            label={audience === 'service' ? messages.service : messages.audiences[audience]}
            value={group === '' ? null : group}
            data={groups[audience].map(({ key, label }) => ({ value: key, label }))}
            onChange={setGroup}
          />
        )}
        <TextInput required label={messages.title} value={title} onChange={setTitle} />
        <Textarea
          label={messages.message}
          description={messages.remaining({ count: Math.max(left, 0) })}
          error={left < 0 && messages.tooLong({ count: -left })}
          rows={3}
          value={message}
          onChange={setMessage}
        />
        <Checkbox
          label={messages.exercise}
          description={messages.exerciseHint}
          checked={isExercise}
          onChange={setIsExercise}
        />
        <ChannelChoice channels={options.channels} value={to.channels} onChange={setChosen} />
        {hasAudience && (
          <Loaded query={preview} lines={2}>
            {(data) => <Reach preview={data} audience={audience} hasChannel={to.channels.length > 0} />}
          </Loaded>
        )}
      </Form>
      {isConfirming && (
        <FormDialog
          title={messages.send}
          form={confirmation}
          submitLabel={messages.sendNow}
          onClose={close}
          onCancel={close}
        >
          <p>
            {reachable < count
              ? messages.confirmSendToSome({ title, reachable, count })
              : messages.confirmSend({ title, count })}
          </p>
          {missingSites !== undefined && <p>{missingSites}</p>}
          {isExercise && <p>{messages.exerciseHint}</p>}
        </FormDialog>
      )}
    </>
  );
}

interface ReachProps {
  preview: StaffAlertPreview;
  audience: Audience;
  hasChannel: boolean;
}

/** Says how many people a staff alert is for, how long it takes, and who would be missed. */
function Reach({ preview, audience, hasChannel }: ReachProps) {
  const messages = useText().staffAlerts;
  const { recipients, unreachable, unassigned, isTooSlow } = preview;
  const list = useShowMore(unreachable, 20);
  const missingSites = useMissingSitesWarning(preview.missingSites);
  const hasGaps = recipients === 0 || unreachable.length > 0 || isTooSlow || missingSites !== undefined;
  return (
    <Alert role="status" color={hasGaps ? 'yellow' : 'gray'} title={messages.recipientCount({ count: recipients })}>
      <Stack gap={4}>
        {missingSites !== undefined && (
          <div>
            {missingSites} {messages.peopleAtMissingSites}
          </div>
        )}
        {!hasChannel && <div>{messages.selectChannel}</div>}
        {preview.messages > 0 && <div>{messages.duration(preview)}</div>}
        {isTooSlow && <div>{messages.tooSlow}</div>}
        {hasChannel && unreachable.length > 0 && (
          <div>
            {messages.unreachable({ count: unreachable.length })}{' '}
            {list.shown.map(({ name, phone }) => (phone === undefined ? name : `${name} (${phone})`)).join(', ')}
            <ShowMore state={list} />
          </div>
        )}
        {unassigned > 0 && (
          <div>{(audience === 'site' ? messages.withoutSite : messages.withoutDepartment)({ count: unassigned })}</div>
        )}
      </Stack>
    </Alert>
  );
}
