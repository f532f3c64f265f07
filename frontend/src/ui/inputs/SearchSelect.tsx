import { MultiSelect, type MultiSelectProps, Select, type SelectProps } from '@mantine/core';
import { type KeyboardEvent, useState } from 'react';
import { useText } from '@/state/language';

/** Returns the props with which Enter chooses the first match of the typed text, and does nothing if there is none. */
function useSearchProps() {
  const t = useText();
  // Before anything is typed, a highlighted first option would look like the value.
  const [hasTyped, setHasTyped] = useState(false);
  return {
    searchable: true,
    nothingFoundMessage: t.common.nothingFound,
    selectFirstOptionOnChange: hasTyped,
    onInput: () => {
      setHasTyped(true);
    },
    onOptionSubmit: () => {
      setHasTyped(false);
    },
    onBlur: () => {
      setHasTyped(false);
    },
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key === 'Enter' && hasTyped) event.preventDefault(); // it would submit the form with the previous value
    },
  };
}

type SearchProps = keyof ReturnType<typeof useSearchProps>;

/** A select whose options are filtered by typing. The typed text replaces the label of the current value. */
export function SearchSelect(props: Omit<SelectProps, SearchProps | 'onClick'>) {
  const search = useSearchProps();
  const hasTyped = search.selectFirstOptionOnChange;
  return (
    <Select
      {...props}
      {...search}
      allowDeselect={!hasTyped && (props.allowDeselect ?? true)}
      onClick={(event) => {
        if (!hasTyped) event.currentTarget.select();
      }}
    />
  );
}

/** A multi-select whose options are filtered by typing. */
export function SearchMultiSelect(props: Omit<MultiSelectProps, SearchProps>) {
  return <MultiSelect {...props} {...useSearchProps()} />;
}
