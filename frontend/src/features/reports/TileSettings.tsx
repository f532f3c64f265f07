import { Checkbox, Group, TextInput } from '@mantine/core';
import { useText } from '@/state/language';
import { Select } from '@/ui/inputs/Select';

export interface TileSettingsValue {
  title: string;
  width: number;
  ownPeriod: boolean;
}

/** Edits what a tile has in addition to its report. `defaultTitle` is the heading that it gets without a title. */
export function TileSettings({
  value,
  onChange,
  defaultTitle,
}: {
  value: TileSettingsValue;
  onChange: (value: TileSettingsValue) => void;
  defaultTitle?: string;
}) {
  const messages = useText().charts;
  const { third, twoThirds, full } = messages.widths;
  return (
    <>
      <Group align="end" gap="sm">
        <TextInput
          flex={1}
          label={messages.tileTitle}
          placeholder={defaultTitle}
          maxLength={200}
          value={value.title}
          onChange={(event) => {
            onChange({ ...value, title: event.currentTarget.value });
          }}
        />
        <Select
          label={messages.width}
          value={String(value.width)}
          data={[third, twoThirds, full].map((label, i) => ({ value: String(i + 1), label }))}
          onChange={(next) => {
            onChange({ ...value, width: Number(next) });
          }}
          fit
        />
      </Group>
      <Checkbox
        label={messages.followPeriod}
        checked={!value.ownPeriod}
        onChange={() => {
          onChange({ ...value, ownPeriod: !value.ownPeriod });
        }}
      />
    </>
  );
}
