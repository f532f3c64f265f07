import { TextInput, type TextInputProps } from '@mantine/core';
import { useLayoutEffect, useRef, useState } from 'react';

export type BaseInputProps = Omit<TextInputProps, 'value' | 'onChange'>;

interface ParsedInputProps<T> {
  input: BaseInputProps;
  value: T | null;
  /** gets null while the input is empty or cannot be read */
  onChange: (value: T | null) => void;
  /** returns null for text that cannot be read */
  parse: (typed: string) => T | null;
  format: (value: T) => string;
  /** the error shown while the text cannot be parsed, which explains the format */
  parseError: string;
}

/**
 * A text input that passes the parsed value to `onChange` and keeps the text exactly as typed. Text that cannot be parsed yields null and
 * makes the input invalid, so that no form saves it as empty.
 */
export function ParsedInput<T>({ input, value, onChange, parse, format, parseError }: ParsedInputProps<T>) {
  const element = useRef<HTMLInputElement>(null);
  // The typed text stays until the parent switches to another value, because the parent may update late or ignore null.
  const [typed, setTyped] = useState<{ text: string; over: T | null } | null>(null);
  const parsed = typed === null ? null : parse(typed.text);
  const current = typed !== null && (parsed === value || typed.over === value);
  if (typed !== null && parsed === value && typed.over !== value) setTyped({ text: typed.text, over: value });
  const unreadable = current && parsed === null && typed.text.trim() !== '';
  useLayoutEffect(() => {
    element.current?.setCustomValidity(unreadable ? parseError : '');
  }, [unreadable, parseError]);
  return (
    <TextInput
      autoComplete="off"
      {...input}
      ref={element}
      value={current ? typed.text : value === null ? '' : format(value)}
      error={unreadable ? parseError : input.error}
      onInvalid={(event) => {
        if (!unreadable) return;
        event.preventDefault(); // the browser's own bubble would cover the same message
        event.currentTarget.focus();
      }}
      onChange={(event) => {
        const text = event.currentTarget.value;
        setTyped({ text, over: value });
        onChange(parse(text));
      }}
    />
  );
}
