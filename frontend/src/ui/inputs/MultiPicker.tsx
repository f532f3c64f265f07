import { MultiSelect } from '@mantine/core';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useText } from '@/state/language';
import { meantBy, onlyBegun, type Option } from './pickerOptions';

export interface ManyPickerProps {
  label: string;
  hideLabel?: boolean;
  required?: boolean;
  error?: ReactNode;
  description?: ReactNode;
  /** the field's name, by which a form finds what is missing */
  name?: string | undefined;
  value: string[];
  onChange: (value: string[]) => void;
  autoFocus?: boolean;
}

interface SearchedPickerProps extends ManyPickerProps {
  typed: string;
  onTyped: (typed: string) => void;
  /** what fits the typed words, and what the chosen values are called */
  options: Option[];
  /** whether the options belong to all that is typed */
  settled?: boolean;
}

/** Several things chosen from a list by typing. Tab and Enter take what is meant beyond doubt; what is not stays as it was typed, and the field says so. */
export function ManyPicker({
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
}: SearchedPickerProps) {
  const t = useText();
  const [left, setLeft] = useState(false);
  const [entered, setEntered] = useState(false);
  const leaving = useRef(false);
  const words = typed.trim();
  const answer = () => {
    const offered = options.filter((option) => !value.includes(option.value));
    const meant = meantBy(words, offered) ?? (entered ? onlyBegun(words, offered) : undefined);
    if (meant === undefined) return;
    onTyped('');
    onChange([...value, meant.value]);
  };
  const latest = useRef(answer);
  useEffect(() => {
    latest.current = answer;
  });
  useEffect(() => {
    if ((left || entered) && settled && words !== '') latest.current();
  }, [left, entered, settled, words]);
  return (
    <MultiSelect
      {...(hideLabel ? { 'aria-label': label } : { label, withAsterisk: required })}
      {...(description === undefined ? {} : { description })}
      data={options}
      value={value}
      onChange={onChange}
      searchable
      searchValue={typed}
      onSearchChange={(next) => {
        // The list empties its field when it is left.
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
        setLeft(false);
      }}
      onBlur={() => {
        leaving.current = true;
        setLeft(true);
      }}
      filter={({ options: all }) => all}
      nothingFoundMessage={t.common.nothingFound}
      placeholder={value.length === 0 ? t.common.typeToSearch : ''}
      error={error ?? (left && settled && words !== '' ? t.picker.open(words) : undefined)}
      autoFocus={autoFocus}
      aria-required={required}
      hidePickedOptions
      data-field={name}
      data-left-open={words !== '' || undefined}
      data-settling={(left && !settled && words !== '') || undefined}
    />
  );
}
