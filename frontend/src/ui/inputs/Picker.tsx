import { Combobox, InputBase, ScrollArea, useCombobox } from '@mantine/core';
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { useText } from '@/state/language';
import { isCalled, meantBy, meantRather, type Option } from './pickerOptions';

/** What the typed words themselves can become, where nothing of the list is meant. */
export interface Beyond {
  label: (typed: string) => string;
  take: (typed: string) => void;
  /** taking it makes something at once, so leaving the field does not */
  deliberate?: boolean;
}

export interface PickerProps {
  label: string;
  hideLabel?: boolean;
  required?: boolean;
  error?: string | undefined;
  description?: ReactNode;
  placeholder?: string;
  /** the field's name, by which a form finds what is missing */
  name?: string | undefined;
  value: string | null;
  /** what the value is called; without a value, words that were left without a choice */
  display: string;
  onChange: (value: string | null, label: string) => void;
  /** words that nothing was chosen for, when the field is left with them */
  onLeftOpen?: ((typed: string) => void) | undefined;
  beyond?: Beyond | undefined;
  clearable?: boolean;
  autoFocus?: boolean;
  /** shows the list from the start */
  open?: boolean;
  onClose?: (() => void) | undefined;
}

interface SearchedPickerProps extends PickerProps {
  /** what is typed and not chosen yet; null: nothing */
  typed: string | null;
  onTyped: (typed: string | null) => void;
  /** what fits the typed words */
  options: readonly Option[];
  /** whether the options belong to all that is typed */
  settled?: boolean;
}

const beyondKey = ' beyond';

/** The words to look for: none while the field shows its value. */
export function wordsOf(value: string | null, display: string, typed: string | null): string {
  const shownValue = (value ?? '') !== '' && (typed === null || typed === display);
  return shownValue ? '' : (typed ?? display).trim();
}

/**
 * One thing chosen from a list by typing. Enter takes the first match, Tab what is meant beyond doubt; what is neither stays as it was typed, and the field says so.
 * Keys pressed before the matches are there count once they are.
 */
export function Picker(props: SearchedPickerProps) {
  const {
    label,
    hideLabel = false,
    required = false,
    error,
    description,
    placeholder,
    name,
    value,
    display,
    onChange,
    onLeftOpen,
    beyond,
    clearable = true,
    autoFocus = false,
    open = false,
    onClose,
    typed,
    onTyped,
    options,
    settled = true,
  } = props;
  const t = useText();
  const id = useId();
  const combobox = useCombobox({ defaultOpened: open });
  const opened = combobox.dropdownOpened;
  const [active, setActive] = useState(-1);
  const [asked, setAsked] = useState<'take' | 'leave' | null>(null);
  const [inside, setInside] = useState(false);
  const [taken, setTaken] = useState<Option | null>(null);
  const called =
    taken !== null && taken.value === value
      ? taken.label
      : display !== ''
        ? display
        : (options.find((option) => option.value === value)?.label ?? '');
  const words = wordsOf(value, called, typed);
  const offered =
    beyond === undefined || words === '' || options.some((option) => isCalled(option, words))
      ? options
      : [...options, { value: beyondKey, label: beyond.label(words) }];
  // Whoever typed something means the first match.
  const marked =
    active >= 0
      ? Math.min(active, offered.length - 1)
      : words === ''
        ? offered.findIndex((option) => option.value === value)
        : 0;

  const choose = (option: Option) => {
    combobox.closeDropdown();
    setActive(-1);
    setAsked(null);
    onTyped(null);
    if (option.value === beyondKey) beyond?.take(words);
    else if (option.value === value) onClose?.();
    else {
      setTaken(option);
      onChange(option.value, option.label);
    }
  };
  const clear = () => {
    onTyped(null);
    onChange(null, '');
  };
  const leave = () => {
    const meant =
      meantBy(words, beyond?.deliberate === true ? options : offered) ??
      (beyond === undefined ? undefined : meantRather(words, options));
    setAsked(null);
    if (words === '') {
      const emptied = typed !== null && typed.trim() === '' && (value ?? '') !== '' && clearable;
      if (emptied) clear();
      else {
        onTyped(null);
        onClose?.();
      }
    } else if (meant !== undefined) choose(meant);
    else if (typed !== null) onLeftOpen?.(words);
  };
  const answer = () => {
    const match = offered[marked];
    if (asked === 'leave') leave();
    else if (match === undefined) setAsked(null);
    else choose(match);
  };
  const latest = useRef(answer);
  useEffect(() => {
    latest.current = answer;
  });
  useEffect(() => {
    if (asked !== null && settled) latest.current();
  }, [asked, settled]);
  useEffect(() => {
    if (opened && marked >= 0) document.getElementById(`${id}-${String(marked)}`)?.scrollIntoView({ block: 'nearest' });
  }, [opened, marked, id]);

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step !== undefined) {
      if (opened) setActive((marked + step + offered.length) % Math.max(1, offered.length));
      else {
        // As in every list of the system, the arrow that opens it is on the first choice, or on the one taken.
        setActive(Math.max(0, marked));
        combobox.openDropdown();
      }
    } else if (event.key === 'Escape' && (opened || onClose !== undefined)) {
      combobox.closeDropdown();
      onClose?.();
    } else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      // It is for the form, which gets what is meant.
      if (words !== '') setAsked((before) => before ?? 'leave');
      return;
    } else if (event.key === 'Enter') {
      if (words !== '' || (opened && active >= 0)) setAsked('take');
      else if (opened) combobox.closeDropdown();
      else combobox.openDropdown();
    } else return;
    event.preventDefault();
  };
  const leftOpen = !inside && words !== '' && asked === null;
  return (
    <Combobox
      store={combobox}
      onOptionSubmit={(key) => {
        const option = offered.find((one) => one.value === key);
        if (option !== undefined) choose(option);
      }}
      width="target"
      middlewares={{ flip: true, shift: true }}
    >
      <Combobox.Target withAriaAttributes={false} withKeyboardNavigation={false}>
        <InputBase
          {...(hideLabel ? { 'aria-label': label } : { label, withAsterisk: required })}
          {...(description === undefined ? {} : { description })}
          role="combobox"
          aria-expanded={opened}
          aria-haspopup="listbox"
          aria-autocomplete="list"
          aria-controls={opened ? `${id}-list` : undefined}
          aria-required={required}
          aria-activedescendant={opened && marked >= 0 ? `${id}-${String(marked)}` : undefined}
          data-mantine-stop-propagation={opened || undefined}
          data-field={name}
          data-left-open={words !== '' || undefined}
          data-settling={asked !== null || undefined}
          autoComplete="off"
          spellCheck={false}
          autoFocus={autoFocus || open}
          placeholder={placeholder ?? t.common.typeToSearch}
          value={typed ?? called}
          error={leftOpen || (error !== undefined && words !== '') ? t.picker.open(words) : error}
          rightSection={
            clearable && (value ?? '') !== '' ? (
              <Combobox.ClearButton aria-label={t.common.clear} onClear={clear} />
            ) : (
              <Combobox.Chevron size="xs" />
            )
          }
          rightSectionPointerEvents={clearable && (value ?? '') !== '' ? 'all' : 'none'}
          onChange={(event) => {
            onTyped(event.currentTarget.value);
            setActive(-1);
            setAsked(null);
            combobox.openDropdown();
          }}
          onClick={() => {
            combobox.openDropdown();
          }}
          onFocus={(event) => {
            setInside(true);
            event.currentTarget.select();
          }}
          onBlur={() => {
            setInside(false);
            combobox.closeDropdown();
            // Whoever pressed Enter just before means the first match, although it is not there yet.
            setAsked((before) => before ?? 'leave');
          }}
          onKeyDown={onKeyDown}
        />
      </Combobox.Target>
      <Combobox.Dropdown>
        <Combobox.Options id={`${id}-list`} aria-label={label}>
          <ScrollArea.Autosize mah={260} type="scroll" scrollbarSize="var(--combobox-padding)" offsetScrollbars="y">
            {opened &&
              offered.map((option, i) => (
                <Combobox.Option
                  key={option.value}
                  id={`${id}-${String(i)}`}
                  value={option.value}
                  selected={i === marked}
                  aria-selected={option.value === value}
                >
                  {option.label}
                </Combobox.Option>
              ))}
          </ScrollArea.Autosize>
          {offered.length === 0 && settled && <Combobox.Empty>{t.common.nothingFound}</Combobox.Empty>}
        </Combobox.Options>
      </Combobox.Dropdown>
    </Combobox>
  );
}
