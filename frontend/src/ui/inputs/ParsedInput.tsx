import { TextInput, type TextInputProps } from '@mantine/core';
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';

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
  parseError: string | ((typed: string) => string);
  /** is shown below the input, and may replace its text */
  hint?: (typed: string, replace: (text: string) => void) => ReactNode;
}

/**
 * A text input that passes the parsed value to `onChange` and keeps the text exactly as typed. Text that cannot be parsed yields null and
 * makes the input invalid, so that no form saves it as empty.
 */
export function ParsedInput<T>({ input, value, onChange, parse, format, parseError, hint }: ParsedInputProps<T>) {
  const element = useRef<HTMLInputElement>(null);
  // The typed text stays until the parent switches to another value, because the parent may update late or ignore null.
  const [typed, setTyped] = useState<{ text: string; over: T | null } | null>(null);
  const parsed = typed === null ? null : parse(typed.text);
  const current = typed !== null && (parsed === value || typed.over === value);
  if (typed !== null && parsed === value && typed.over !== value) setTyped({ text: typed.text, over: value });
  const unreadable = current && parsed === null && typed.text.trim() !== '';
  const text = current ? typed.text : value === null ? '' : format(value);
  const problem = typeof parseError === 'string' ? parseError : parseError(text);
  useLayoutEffect(() => {
    element.current?.setCustomValidity(unreadable ? problem : '');
  }, [unreadable, problem]);
  const replace = (next: string) => {
    setTyped({ text: next, over: value });
    onChange(parse(next));
  };
  return (
    <TextInput
      autoComplete="off"
      {...input}
      ref={element}
      value={text}
      error={unreadable ? problem : input.error}
      inputContainer={(field) => (
        <>
          {field}
          {hint?.(text, replace)}
        </>
      )}
      onInvalid={(event) => {
        if (!unreadable) return;
        event.preventDefault(); // the browser's own bubble would cover the same message
        event.currentTarget.focus();
      }}
      onChange={(event) => replace(event.currentTarget.value)}
    />
  );
}
