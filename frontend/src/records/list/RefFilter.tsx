import { Button, Popover } from '@mantine/core';
import { IconChevronDown } from '@tabler/icons-react';
import { useState } from 'react';
import { useText } from '@/state/language';
import { RefInput, useTitles } from '@/records/fields/RefInput';
import { TextButton } from '@/ui/buttons';
import { DropdownPanel } from '@/ui/dropdowns';

interface RefFilterProps {
  label: string;
  /** the kind of record that is referred to */
  target: string;
  chosen: readonly string[];
  onChange: (ids: string[]) => void;
  /** opens the popover initially, for a filter that was just added */
  open?: boolean;
}

/** A filter for a reference with many possible values, such as the requester, which is searched by name. */
export function RefFilter({ label, target, chosen, onChange, open = false }: RefFilterProps) {
  const t = useText();
  const [opened, setOpened] = useState(open);
  const titles = useTitles(chosen);
  const names = chosen.map((id) => titles.get(id) ?? id).join(', ');
  return (
    <DropdownPanel
      position="bottom-start"
      opened={opened}
      onChange={setOpened}
      button={
        <Button
          variant={chosen.length > 0 ? 'light' : 'default'}
          size="compact-sm"
          rightSection={<IconChevronDown size={14} stroke={1.5} aria-hidden />}
          maw={260}
        >
          {names === '' ? label : `${label}: ${names}`}
        </Button>
      }
    >
      <Popover.Dropdown p={8} w={280}>
        <RefInput
          label={label}
          target={target}
          value={chosen[0] ?? null}
          display={names}
          onChange={(id) => {
            onChange(id === null ? [] : [id]);
            setOpened(false);
          }}
        />
        {chosen.length > 0 && (
          <TextButton
            onClick={() => {
              onChange([]);
              setOpened(false);
            }}
            style={{ marginTop: 6 }}
          >
            {t.common.clear}
          </TextButton>
        )}
      </Popover.Dropdown>
    </DropdownPanel>
  );
}
