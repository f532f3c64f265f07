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
import { type KeyboardEvent, type SyntheticEvent, useState } from 'react';
import { useText } from '@/state/language';
import { findUnambiguousMatch, stripAccents } from './pickerOptions';

const fold = (text: string) => stripAccents(text.trim().toLowerCase()).replaceAll('_', ' ');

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

/**
 * Returns the text typed since the last choice, or null, and the props with which Enter chooses its first match or else does nothing. As in
 * a `Picker`, leaving the field calls `choose` with an unambiguous match.
 */
function useSearch(data: ComboboxData | undefined, choose: (match: ComboboxItem) => void) {
  const t = useText();
  const [typed, setTyped] = useState<string | null>(null);
  const endSearch = () => {
    setTyped(null);
  };
  const searchProps = {
    searchable: true,
    filter,
    nothingFoundMessage: t.common.nothingFound,
    selectFirstOptionOnChange: typed !== null, // before that, a highlighted first option would look like the value
    onInput: (event: SyntheticEvent<HTMLInputElement>) => {
      setTyped(event.currentTarget.value);
    },
    onOptionSubmit: endSearch,
    onBlur: ({ currentTarget: input }: SyntheticEvent<HTMLInputElement>) => {
      // Escape has closed the list of a cancelled search. The input stays active when it is the window that loses the focus.
      const isLeft = input.getAttribute('aria-expanded') === 'true' && document.activeElement !== input;
      const match = isLeft ? findOnlyMatch(data, typed ?? '') : undefined;
      endSearch();
      if (match !== undefined) choose(match);
    },
    onKeyDown: (event: KeyboardEvent<HTMLInputElement>) => {
      if (typed === null && event.key.length === 1) event.currentTarget.select();
      if (typed !== null && event.key === 'Enter') event.preventDefault(); // it would submit the form with the previous value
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
