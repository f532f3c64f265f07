import { Popover } from '@mantine/core';
import { useState } from 'react';
import { useText } from '@/state/language';
import { RefInput, useTitles } from '@/records/fields/RefInput';
import { TextButton } from '@/ui/buttons';
import { FilterPanel } from './FilterPanel';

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
    <FilterPanel label={label} summary={chosen.length > 0 && names} maxWidth={260} opened={opened} onChange={setOpened}>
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
    </FilterPanel>
  );
}
