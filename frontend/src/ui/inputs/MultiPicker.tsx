import { CheckIcon, MultiSelect } from '@mantine/core';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useText } from '@/state/language';
import { OptionLabel } from './OptionLabel';
import { findUnambiguousMatch, findUniquePrefixMatch, type Option } from './pickerOptions';

export interface MultiPickerProps {
  label: string;
  hideLabel?: boolean;
  required?: boolean;
  error?: ReactNode;
  description?: ReactNode;
  /** the field's name, which a form uses to locate missing values */
  name?: string | undefined;
  value: string[];
  onChange: (value: string[]) => void;
  autoFocus?: boolean;
  /** closes the list after each pick, so that it does not cover the buttons below the field */
  closesOnPick?: boolean;
}

interface SearchedPickerProps extends MultiPickerProps {
  typed: string;
  onTyped: (typed: string) => void;
  /** the options that match the typed text, plus the selected ones for their labels */
  options: Option[];
  /** whether the options reflect the latest typed text */
  settled?: boolean;
}

/** A searchable multi-select. Tab and Enter select an unambiguous match; ambiguous text stays in the field with an error. */
export function MultiPicker({
  label,
  hideLabel = false,
  required = false,
  error,
  description,
  name,
  value,
  onChange,
  typed,
  onTyped,
  options,
  settled = true,
  autoFocus = false,
  closesOnPick = false,
}: SearchedPickerProps) {
  const t = useText();
  const [blurred, setBlurred] = useState(false);
  const [entered, setEntered] = useState(false);
  const [isOpen, setOpen] = useState(false);
  const leaving = useRef(false);
  const words = typed.trim();
  const change = (next: string[]) => {
    if (closesOnPick && next.length > value.length) setOpen(false);
    onChange(next);
  };
  const selectMatch = () => {
    const offered = options.filter((option) => !value.includes(option.value));
    const match = findUnambiguousMatch(words, offered) ?? (entered ? findUniquePrefixMatch(words, offered) : undefined);
    if (match === undefined) return;
    onTyped('');
    change([...value, match.value]);
  };
  const latest = useRef(selectMatch);
  useEffect(() => {
    latest.current = selectMatch;
  });
  useEffect(() => {
    if ((blurred || entered) && settled && words !== '') latest.current();
  }, [blurred, entered, settled, words]);
  return (
    <MultiSelect
      {...(hideLabel ? { 'aria-label': label } : { label, withAsterisk: required })}
      {...(description === undefined ? {} : { description })}
      data={options}
      renderOption={({ option, checked }) => (
        <>
          {checked === true && <CheckIcon size={10} />}
          <OptionLabel option={option} />
        </>
      )}
      value={value}
      onChange={change}
      dropdownOpened={isOpen}
      onDropdownOpen={() => {
        setOpen(true);
      }}
      onDropdownClose={() => {
        setOpen(false);
      }}
      searchable
      searchValue={typed}
      onSearchChange={(next) => {
        // Mantine clears the search text on blur; ignore that.
        if (!leaving.current) onTyped(next);
        leaving.current = false;
        setEntered(false);
      }}
      onKeyDown={(event) => {
        const pointed = event.currentTarget.getAttribute('aria-activedescendant') !== null;
        if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || words === '' || pointed) return;
        event.preventDefault();
        setEntered(true);
      }}
      onFocus={() => {
        setBlurred(false);
      }}
      onBlur={() => {
        leaving.current = true;
        setBlurred(true);
      }}
      filter={({ options: all }) => all}
      nothingFoundMessage={words === '' ? t.common.typeToSearch : t.common.nothingFound}
      placeholder={value.length === 0 ? t.common.typeToSearch : ''}
      error={error ?? (blurred && settled && words !== '' ? t.picker.unresolved({ text: words }) : undefined)}
      autoFocus={autoFocus}
      aria-required={required}
      hidePickedOptions
      data-field={name}
      data-left-open={words !== '' || undefined}
      data-settling={(blurred && !settled && words !== '') || undefined}
    />
  );
}
