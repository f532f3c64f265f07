import {
  type ComboboxData,
  type ComboboxItem,
  getOptionsLockup,
  getParsedComboboxData,
  isOptionsGroup,
  MultiSelect,
  type MultiSelectProps,
  type OptionsFilter,
  Select,
  type SelectProps,
} from '@mantine/core';
import { type KeyboardEvent, type SyntheticEvent, useRef, useState } from 'react';
import { useText } from '@/state/language';
import { findUnambiguousMatch, fold } from './pickerOptions';

/** Keeps the options that contain the text, ignoring accents and underscores. An exact match comes first, so that Enter chooses it. */
const filter: OptionsFilter = ({ options, search, limit }) => {
  const text = fold(search);
  const matches = (option: ComboboxItem) => fold(option.label).includes(text);
  const rank = (option: (typeof options)[number]) => (!isOptionsGroup(option) && fold(option.label) === text ? 0 : 1);
  return options
    .filter((option) => isOptionsGroup(option) || matches(option))
    .map((option) => (isOptionsGroup(option) ? { group: option.group, items: option.items.filter(matches) } : option))
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, limit);
};

function findOnlyMatch(data: ComboboxData | undefined, search: string): ComboboxItem | undefined {
  if (search.trim() === '') return undefined;
  const options = getParsedComboboxData<string>(data);
  const matches = filter({ options, search, limit: Infinity })
    .flatMap((option) => (isOptionsGroup(option) ? option.items : [option]))
    .filter((option) => option.disabled !== true);
  return findUnambiguousMatch(search, matches);
}

/** Falls back on the first option, because Mantine loses the highlight when text is pasted into a closed select. */
function clickHighlightedOption(input: HTMLInputElement): void {
  const list = document.getElementById(input.getAttribute('aria-controls') ?? '');
  const find = (selector: string) => list?.querySelector<HTMLElement>(selector);
  (find('[data-combobox-selected]') ?? find('[data-combobox-option]:not([data-combobox-disabled])'))?.click();
}

/**
 * Returns the text typed since the last choice, or null, and the props with which Enter chooses its first match or else does nothing. As in
 * a `Picker`, leaving the field calls `choose` with an unambiguous match. Tab also accepts a match that was reached with the arrow keys.
 */
function useSearch(data: ComboboxData | undefined, choose: (match: ComboboxItem) => void) {
  const t = useText();
  const [typed, setTyped] = useState<string | null>(null);
  const lastListKey = useRef(''); // Escape or an arrow key, if one was pressed after the last character
  const endSearch = () => {
    lastListKey.current = '';
    setTyped(null);
  };
  const searchProps = {
    searchable: true,
    openOnFocus: false, // A refused save focuses the field, and the list would cover its error.
    filter,
    nothingFoundMessage: t.common.nothingFound,
    selectFirstOptionOnChange: typed !== null, // before that, a highlighted first option would look like the value
    onInput: (event: SyntheticEvent<HTMLInputElement>) => {
      lastListKey.current = '';
      setTyped(event.currentTarget.value);
    },
    onOptionSubmit: endSearch,
    onBlur: ({ currentTarget: input }: SyntheticEvent<HTMLInputElement>) => {
      // The input stays active when it is the window that loses the focus.
      const isLeft = lastListKey.current !== 'Escape' && document.activeElement !== input;
      const match = isLeft ? findOnlyMatch(data, typed ?? '') : undefined;
      endSearch();
      if (match !== undefined) choose(match);
    },
    onKeyDownCapture: (event: KeyboardEvent<HTMLInputElement>) => {
      const { key, currentTarget: input } = event;
      if (typed === null && key.length === 1) input.select();
      if (typed === null || event.nativeEvent.isComposing) return;
      if (['Escape', 'ArrowUp', 'ArrowDown'].includes(key)) lastListKey.current = key;
      else if (key === 'Tab' && lastListKey.current.startsWith('Arrow')) clickHighlightedOption(input);
      else if (key === 'Enter') {
        event.preventDefault(); // it would submit the form with the previous value
        event.stopPropagation(); // Mantine would choose the option a second time
        clickHighlightedOption(input);
      }
    },
  };
  return { typed, searchProps };
}

type SearchProps = keyof ReturnType<typeof useSearch>['searchProps'];

/** A select whose options are filtered by typing. The typed text replaces the label of the current value. */
export function SearchSelect(props: Omit<SelectProps, SearchProps | 'onClick' | 'defaultValue'>) {
  const { typed, searchProps } = useSearch(props.data, (match) => {
    if (match.value !== props.value) props.onChange?.(match.value, match);
  });
  const current = typed === null ? undefined : getOptionsLockup(getParsedComboboxData(props.data))[props.value ?? ''];
  return (
    <Select
      {...props}
      {...searchProps}
      // Mantine stops filtering when the text is the current label, and keeps the text if a choice leaves the value empty.
      {...(current?.label === typed && { data: [{ value: String(current.value), label: typed }] })}
      {...(props.value === null && { searchValue: typed ?? '' })}
      allowDeselect={typed === null && (props.allowDeselect ?? true)}
      onClick={(event) => {
        if (typed === null) event.currentTarget.select();
      }}
    />
  );
}

/** A multi-select whose options are filtered by typing. A search leaves out the chosen ones, so that Enter never removes one. */
export function SearchMultiSelect(props: Omit<MultiSelectProps, SearchProps | 'hidePickedOptions'>) {
  const { typed, searchProps } = useSearch(props.data, ({ value }) => {
    if (props.value?.includes(value) === false) props.onChange?.([...props.value, value]);
  });
  return <MultiSelect {...props} {...searchProps} hidePickedOptions={typed !== null} />;
}
