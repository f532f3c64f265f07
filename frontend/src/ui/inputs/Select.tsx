import {
  type ComboboxData,
  type ComboboxItem,
  getOptionsLockup,
  getParsedComboboxData,
  isOptionsGroup,
  MultiSelect as MantineMultiSelect,
  type MultiSelectProps,
  type OptionsFilter,
  Select as MantineSelect,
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

type Choice<Value> = Value | { value: Value; label: string; disabled?: boolean };
type OwnProps =
  | 'data'
  | 'value'
  | 'defaultValue'
  | 'onChange'
  | 'onClick'
  | 'onKeyDown'
  | 'allowDeselect'
  | 'clearable';

interface Props<Value> extends Omit<SelectProps, SearchProps | OwnProps> {
  data: readonly (Choice<Value> | { group: string; items: readonly Choice<Value>[] })[];
  value: string | null;
  onChange: (value: Value) => void;
  /** adds a button that empties the select */
  onClear?: () => void;
  /** takes the width of the longest option, as suits a toolbar */
  fit?: boolean;
}

/** The most characters that a select widens for. */
const maxFit = 40;

/** A select among fixed options, which typing filters. The typed text replaces the label of the current value. `Picker` finds records. */
export function Select<Value extends string>({ onChange, fit = false, ...props }: Props<Value>) {
  const data = props.data as ComboboxData;
  const choose = (value: string | null) => {
    if (value !== null && value !== props.value) onChange(value as Value);
  };
  const { typed, searchProps } = useSearch(data, (match) => {
    choose(match.value);
  });
  const options = typed !== null || fit ? getOptionsLockup(getParsedComboboxData(data)) : {};
  const current = options[props.value ?? ''];
  const longest = Math.max(1, ...Object.values(options).map(({ label }) => label.length));
  return (
    <MantineSelect
      {...props}
      {...searchProps}
      // Mantine stops filtering when the text is the current label, and keeps the text if a choice leaves the value empty.
      data={current?.label === typed ? [{ value: String(current.value), label: typed }] : data}
      {...(props.value === null && { searchValue: typed ?? '' })}
      {...(fit && { inputSize: String(Math.min(longest, maxFit)) })}
      allowDeselect={false}
      clearable={props.onClear !== undefined}
      onChange={choose}
      onClick={(event) => {
        if (typed === null) event.currentTarget.select();
      }}
      onKeyDown={(event) => {
        const input = event.currentTarget;
        // Once there is a value, Enter submits the form.
        const opens = event.key === ' ' || (event.key === 'Enter' && (props.value === null || input.form === null));
        if (!opens || typed !== null || event.defaultPrevented || input.getAttribute('aria-expanded') === 'true')
          return;
        event.preventDefault();
        input.click();
      }}
    />
  );
}

/** A multi-select whose options are filtered by typing. A search leaves out the chosen ones, so that Enter never removes one. */
export function MultiSelect(props: Omit<MultiSelectProps, SearchProps | 'hidePickedOptions'>) {
  const { typed, searchProps } = useSearch(props.data, ({ value }) => {
    if (props.value?.includes(value) === false) props.onChange?.([...props.value, value]);
  });
  return <MantineMultiSelect {...props} {...searchProps} hidePickedOptions={typed !== null} />;
}
