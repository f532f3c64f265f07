import { Checkbox, Stack } from '@mantine/core';
import type { StaffAlertChannel } from '@/bridge/api.gen';
import { liveQuery } from '@/bridge/liveQuery';
import { useText } from '@/state/language';

/** It is polled, because the channels' warnings depend on which devices are connected. */
export const optionsQuery = () => liveQuery('/staff-alerts/options', {}, () => true);

interface ChannelChoiceProps {
  channels: readonly StaffAlertChannel[];
  value: string[];
  onChange: (ids: string[]) => void;
}

/** Chooses the channels of a staff alert, and says of each how people answer and whether it can send at present. */
export function ChannelChoice({ channels, value, onChange }: ChannelChoiceProps) {
  const messages = useText().staffAlerts;
  return (
    <Checkbox.Group
      label={messages.channels}
      value={value}
      onChange={onChange}
      error={channels.length === 0 && messages.noChannels}
    >
      <Stack gap="xs" mt={4}>
        {channels.map(({ id, name, answers, warning }) => (
          <Checkbox key={id} value={id} label={name} description={messages.answerWays[answers]} error={warning} />
        ))}
      </Stack>
    </Checkbox.Group>
  );
}
