import { Combobox, InputBase, useCombobox } from '@mantine/core';
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { useText } from '@/state/language';
import { OptionLabel } from './OptionLabel';
import { hasExactLabel, findUnambiguousMatch, findSoleOptionMatch, type Option } from './pickerOptions';

/** The least width in pixels of a list whose options have details, such as a person's team and email address. */
const detailedListWidth = 280;

/** An extra option that acts on the typed text when no option matches, for example by creating a record. */
export interface FallbackAction {
  label: (typed: string) => string;
  run: (typed: string) => void;
  /** the action takes effect at once, so it needs an explicit choice and is not triggered on blur */
  explicitOnly?: boolean;
}

export interface PickerProps {
  label: string;
  hideLabel?: boolean;
  required?: boolean;
  error?: string | undefined;
  description?: ReactNode;
  placeholder?: string;
  /** the field's name, which a form uses to locate missing values */
  name?: string | undefined;
  value: string | null;
  /** the label of the value, or the unmatched text if there is no value */
  display: string;
  onChange: (value: string | null, label: string) => void;
  /** called when the user leaves typed text without choosing an option */
  onLeftOpen?: ((typed: string) => void) | undefined;
  fallbackAction?: FallbackAction | undefined;
  clearable?: boolean;
  autoFocus?: boolean;
  /** opens the list initially */
  open?: boolean;
  onClose?: (() => void) | undefined;
}

interface SearchedPickerProps extends PickerProps {
  /** the text typed since the last selection, or null */
  typed: string | null;
  onTyped: (typed: string | null) => void;
  /** the options that match the typed text */
  options: readonly Option[];
  /** whether the options reflect the latest typed text */
  settled?: boolean;
}

const fallbackKey = ' beyond';

/**
 * Returns the text that a picker should search for: the `typed` text, or `display` if that is null. It is empty while the input just shows
 * `display` as the label of the selected `value`.
 */
export function pickerSearchText(value: string | null, display: string, typed: string | null): string {
  const shownValue = (value ?? '') !== '' && (typed === null || typed === display);
  return shownValue ? '' : (typed ?? display).trim();
}

/**
 * A searchable select. Enter selects the first match and Tab an unambiguous one; otherwise the text stays in the field with an error. Keys
 * pressed before the options have loaded take effect once they have.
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
    fallbackAction,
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
  const [isUntouched, setUntouched] = useState(open);
  if (isUntouched && !opened) setUntouched(false);
  const [active, setActive] = useState(-1);
  const [pendingAction, setPendingAction] = useState<'take' | 'leave' | null>(null);
  const [focused, setFocused] = useState(false);
  const [lastChosen, setLastChosen] = useState<Option | null>(null);
  const valueLabel =
    lastChosen !== null && lastChosen.value === value
      ? lastChosen.label
      : display !== ''
        ? display
        : (options.find((option) => option.value === value)?.label ?? '');
  const query = pickerSearchText(value, valueLabel, typed);
  const offered =
    fallbackAction === undefined || query === '' || options.some((option) => hasExactLabel(option, query))
      ? options
      : [...options, { value: fallbackKey, label: fallbackAction.label(query) }];
  // Once the user has typed something, the first match is highlighted.
  const highlighted =
    active >= 0
      ? Math.min(active, offered.length - 1)
      : query === ''
        ? offered.findIndex((option) => option.value === value)
        : 0;

  const choose = (option: Option) => {
    combobox.closeDropdown();
    setActive(-1);
    setPendingAction(null);
    onTyped(null);
    if (option.value === fallbackKey) fallbackAction?.run(query);
    else if (option.value === value) onClose?.();
    else {
      setLastChosen(option);
      onChange(option.value, option.label);
    }
  };
  const clear = () => {
    onTyped(null);
    onChange(null, '');
  };
  const leave = () => {
    const unambiguous =
      findUnambiguousMatch(query, fallbackAction?.explicitOnly === true ? options : offered) ??
      (fallbackAction === undefined ? undefined : findSoleOptionMatch(query, options));
    setPendingAction(null);
    if (query === '') {
      const emptied = typed !== null && typed.trim() === '' && (value ?? '') !== '' && clearable;
      if (emptied) clear();
      else {
        onTyped(null);
        onClose?.();
      }
    } else if (unambiguous !== undefined) choose(unambiguous);
    else if (typed !== null) onLeftOpen?.(query);
  };
  const runPendingAction = () => {
    const match = offered[highlighted];
    if (pendingAction === 'leave') leave();
    else if (match === undefined) setPendingAction(null);
    else choose(match);
  };
  const latest = useRef(runPendingAction);
  useEffect(() => {
    latest.current = runPendingAction;
  });
  useEffect(() => {
    if (pendingAction !== null && settled) latest.current();
  }, [pendingAction, settled]);
  useEffect(() => {
    if (opened && highlighted >= 0)
      document.getElementById(`${id}-${String(highlighted)}`)?.scrollIntoView({ block: 'nearest' });
  }, [opened, highlighted, id]);

  // The user did not ask for a list that opened by itself, so Escape also closes the dialog or form around it.
  const passesEscape = isUntouched && onClose === undefined && typed === null && active < 0;
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step !== undefined) {
      if (opened) setActive((highlighted + step + offered.length) % Math.max(1, offered.length));
      else {
        // As in native lists, the arrow key that opens the list highlights the selected option, or else the first.
        setActive(Math.max(0, highlighted));
        combobox.openDropdown();
      }
    } else if (event.key === 'Escape' && (opened || onClose !== undefined)) {
      combobox.closeDropdown();
      if (passesEscape) return;
      onClose?.();
    } else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      // Ctrl+Enter submits the form, so resolve the typed text and let the event bubble.
      if (query !== '') setPendingAction((before) => before ?? 'leave');
      return;
    } else if (event.key === 'Enter') {
      if (query !== '' || (opened && active >= 0)) setPendingAction('take');
      else if (opened) combobox.closeDropdown();
      else combobox.openDropdown();
    } else return;
    event.preventDefault();
  };
  const leftOpen = !focused && query !== '' && pendingAction === null;
  return (
    <Combobox
      store={combobox}
      onOptionSubmit={(key) => {
        const option = offered.find((candidate) => candidate.value === key);
        if (option !== undefined) choose(option);
      }}
      width="target"
      position="bottom-start"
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
          aria-activedescendant={opened && highlighted >= 0 ? `${id}-${String(highlighted)}` : undefined}
          data-mantine-stop-propagation={(opened && !passesEscape) || undefined}
          data-field={name}
          data-left-open={query !== '' || undefined}
          data-settling={pendingAction !== null || undefined}
          autoComplete="off"
          spellCheck={false}
          autoFocus={autoFocus || open}
          placeholder={placeholder ?? t.common.typeToSearch}
          value={typed ?? valueLabel}
          error={leftOpen || (error !== undefined && query !== '') ? t.picker.unresolved({ text: query }) : error}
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
            setPendingAction(null);
            combobox.openDropdown();
          }}
          onClick={(event) => {
            if (query === '') event.currentTarget.select(); // The field may have kept the focus after the last choice.
            combobox.openDropdown();
          }}
          onFocus={(event) => {
            setFocused(true);
            event.currentTarget.select();
          }}
          onBlur={() => {
            setFocused(false);
            combobox.closeDropdown();
            // Keep a pending Enter: it selects the first match once the options have loaded.
            setPendingAction((before) => before ?? 'leave');
          }}
          onKeyDown={onKeyDown}
        />
      </Combobox.Target>
      <Combobox.Dropdown miw={offered.some(({ detail }) => detail !== undefined) ? detailedListWidth : 0}>
        <Combobox.Options
          id={`${id}-list`}
          aria-label={label}
          tabIndex={-1}
          mah={260}
          style={{ overflowY: 'auto' }}
          onMouseDown={(event) => {
            event.preventDefault(); // dragging the scrollbar must leave the focus in the input
          }}
        >
          {opened &&
            offered.map((option, i) => (
              <Combobox.Option
                key={option.value}
                id={`${id}-${String(i)}`}
                value={option.value}
                selected={i === highlighted}
                aria-selected={option.value === value}
                aria-label={option.label}
                aria-description={option.detail}
              >
                <OptionLabel option={option} />
              </Combobox.Option>
            ))}
          {offered.length === 0 && settled && (
            <Combobox.Empty>{query === '' ? t.common.typeToSearch : t.common.nothingFound}</Combobox.Empty>
          )}
        </Combobox.Options>
      </Combobox.Dropdown>
    </Combobox>
  );
}
