import { Checkbox, Group, Stack, Text } from '@mantine/core';
import { IconPin, IconPinFilled } from '@tabler/icons-react';
import type { NavEntry } from '@/records/feature';
import { useText } from '@/state/language';
import { type SidebarChoice, useSidebarChoices } from '@/state/sidebarChoices';
import { IconButton, TextButton } from '@/ui/buttons';
import { addressOf, groupOf } from './sidebarEntries';

/** Lets the user hide entries of the sidebar or pin them to its top. Each choice applies at once. */
export function SidebarEditor({
  entries,
  may,
}: {
  entries: readonly NavEntry[];
  may: Readonly<Record<string, boolean>>;
}) {
  const t = useText();
  const [choices, save] = useSidebarChoices();
  return (
    <Stack gap={2}>
      <Text className="muted" size="sm" mb="xs">
        {t.frame.customiseHint}
      </Text>
      {entries.map((entry) => {
        const [address, name] = [addressOf(entry), entry.label(t)];
        const group = groupOf(entry, may, choices[address]);
        const choose = (choice: SidebarChoice) => {
          save({ ...choices, [address]: { ...choices[address], ...choice } });
        };
        const Pin = group === 'top' ? IconPinFilled : IconPin;
        return (
          <Group key={address} justify="space-between" wrap="nowrap">
            <Checkbox
              label={name}
              checked={group !== undefined}
              onChange={({ currentTarget }) => {
                choose({ hidden: !currentTarget.checked });
              }}
            />
            <IconButton
              aria-label={t.frame.pinEntry({ name })}
              title={t.frame.pinEntry({ name })}
              aria-pressed={group === 'top'}
              onClick={() => {
                choose({ pinned: group !== 'top', hidden: false });
              }}
            >
              <Pin size={16} stroke={1.5} />
            </IconButton>
          </Group>
        );
      })}
      <Group mt="sm">
        <TextButton
          onClick={() => {
            save({});
          }}
        >
          {t.frame.resetSidebar}
        </TextButton>
      </Group>
    </Stack>
  );
}
