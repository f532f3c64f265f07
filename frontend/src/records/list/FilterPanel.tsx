import { Button } from '@mantine/core';
import { IconChevronDown } from '@tabler/icons-react';
import type { ComponentProps } from 'react';
import { DropdownPanel } from '@/ui/dropdowns';

export interface RangeFilterProps {
  label: string;
  /** the range in the API's filter syntax, or empty for no filter */
  span: string;
  onChange: (span: string) => void;
  /** opens the popover initially, for a filter that was just added */
  open?: boolean;
}

interface FilterPanelProps extends Omit<ComponentProps<typeof DropdownPanel>, 'button'> {
  label: string;
  /** describes what is chosen; false while the filter is not set */
  summary: string | false;
  maxWidth: number;
}

/** The button of a list filter, which opens its child, a `Popover.Dropdown`. */
export function FilterPanel({ label, summary, maxWidth, ...props }: FilterPanelProps) {
  return (
    <DropdownPanel
      {...props}
      position="bottom-start"
      button={
        <Button
          variant={summary === false ? 'default' : 'light'}
          size="compact-sm"
          rightSection={<IconChevronDown size={14} stroke={1.5} aria-hidden />}
          maw={maxWidth}
        >
          {summary ? `${label}: ${summary}` : label}
        </Button>
      }
    />
  );
}
