import { Alert, Button, Group, NumberInput, Stack, TextInput } from '@mantine/core';
import { IconArrowUp, IconX } from '@tabler/icons-react';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { PagingChannel, PagingStep } from '@/bridge/api.gen';
import { channelApi, channelQueries } from '@/bridge/channels';
import { recipientKinds } from '@/entities/connection/channelTypes';
import { useText } from '@/state/language';
import { Section } from '@/ui/page';
import { ErrorState } from '@/ui/states';
import { IconButton } from '@/ui/buttons';
import { Select } from '@/ui/inputs/Select';

const maxSteps = 10;
const maxMinutes = 240;
const minutesBetweenSteps = 2;

/** Edits the order of the channels through which the user is paged. Renders nothing if the organisation has no channels. */
export function PagingChannels() {
  const messages = useText().channels.order;
  const { data, error, refetch } = useQuery(channelQueries.pagingOrder());
  const [edited, setEdited] = useState<readonly PagingStep[]>();
  const saving = useMutation({
    mutationFn: (steps: readonly PagingStep[]) => channelApi.savePagingOrder({ steps: [...steps] }),
    onSuccess: async (_, saved) => {
      await refetch();
      setEdited((current) => (current === saved ? undefined : current)); // keep what was typed while saving
    },
  });
  if (data === undefined && error !== null)
    return (
      <Section title={messages.title}>
        <ErrorState error={error} retry={() => void refetch()} />
      </Section>
    );
  const firstChannel = data?.channels[0];
  if (data === undefined || firstChannel === undefined) return null;
  const steps = edited ?? data.steps;
  const inEffect = data.effective.map(({ channel }) => data.channels.find(({ id }) => id === channel)?.name).join(', ');
  const add = () => {
    const unused = data.channels.find(({ id }) => !steps.some(({ channel }) => channel === id)) ?? firstChannel;
    const last = steps.at(-1);
    const afterMinutes = last === undefined ? 0 : Math.min(last.afterMinutes + minutesBetweenSteps, maxMinutes);
    setEdited([...steps, { channel: unused.id, address: '', afterMinutes }]);
  };
  // The delays stay in place, so that they still increase.
  const moveUp = (at: number) => {
    const sourceOf = (i: number) => (i === at ? at - 1 : i === at - 1 ? at : i);
    setEdited(steps.map((step, i) => ({ ...(steps[sourceOf(i)] ?? step), afterMinutes: step.afterMinutes })));
  };
  return (
    <Section title={messages.title} hint={messages.hint}>
      <Stack gap="xs">
        {steps.map((step, at) => (
          <Group key={at} align="end" gap="xs" role="group" aria-label={messages.step({ number: at + 1 })}>
            <StepFields
              step={step}
              channels={data.channels}
              change={(changed) => {
                setEdited(steps.map((other, i) => (i === at ? { ...step, ...changed } : other)));
              }}
            />
            <IconButton
              size={34}
              aria-label={messages.moveUp}
              disabled={at === 0}
              onClick={() => {
                moveUp(at);
              }}
            >
              <IconArrowUp size={16} aria-hidden />
            </IconButton>
            <IconButton
              size={34}
              aria-label={messages.remove}
              onClick={() => {
                setEdited(steps.filter((_, i) => i !== at));
              }}
            >
              <IconX size={16} aria-hidden />
            </IconButton>
          </Group>
        ))}
        {saving.isError && <Alert color="red">{saving.error.message}</Alert>}
        <Group>
          <Button variant="default" disabled={steps.length >= maxSteps} onClick={add}>
            {messages.add}
          </Button>
          {edited !== undefined && (
            <Button
              disabled={saving.isPending}
              onClick={() => {
                saving.mutate(edited);
              }}
            >
              {messages.save}
            </Button>
          )}
        </Group>
        <p className="muted" role="status">
          {inEffect === '' ? messages.none : messages.inEffect({ channels: inEffect })}
        </p>
      </Stack>
    </Section>
  );
}

interface StepFieldsProps {
  step: PagingStep;
  channels: readonly PagingChannel[];
  change: (changed: Partial<PagingStep>) => void;
}

/** The inputs for one step of the user's paging order: channel, address and delay in minutes. Choosing a channel clears the address. */
function StepFields({ step, channels, change }: StepFieldsProps) {
  const messages = useText().channels;
  const channel = channels.find(({ id }) => id === step.channel);
  return (
    <>
      <Select
        flex={3}
        label={messages.channel}
        value={step.channel}
        data={channels.map(({ id, name }) => ({ value: id, label: name }))}
        onChange={(value) => {
          change({ channel: value, address: '' });
        }}
      />
      <TextInput
        flex={4}
        label={messages.recipients[recipientKinds[channel?.type ?? 'modem']]}
        placeholder={channel?.defaultAddress ?? ''}
        value={step.address}
        onChange={(event) => {
          change({ address: event.currentTarget.value });
        }}
      />
      <NumberInput
        flex={2}
        label={messages.order.after}
        min={0}
        max={maxMinutes}
        allowDecimal={false}
        value={step.afterMinutes}
        onChange={(value) => {
          change({ afterMinutes: Number(value) });
        }}
      />
    </>
  );
}
