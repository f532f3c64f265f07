import { TextInput } from '@mantine/core';
import { useLayoutEffect, useRef, useState } from 'react';
import { parseEmail, parseEmails } from '@/lib/email';
import type { Catalogue } from '@/lib/i18n';
import { useText } from '@/state/language';
import type { BaseInputProps } from './ParsedInput';

interface EmailInputProps extends BaseInputProps {
  value: string;
  /** gets the bare address, or the text as typed while it is not valid, so that a draft keeps it */
  onChange: (value: string) => void;
  /** accepts a list of addresses */
  multiple?: boolean;
}

/** Returns the value to store for a typed text, and the message for its first invalid address, or ''. */
function readAddresses(t: Catalogue, text: string, multiple: boolean): { value: string; message: string } {
  const entries = text.trim() === '' ? [] : multiple ? parseEmails(text) : [parseEmail(text)];
  const { address = '', problem } = entries.find((entry) => entry.problem !== undefined) ?? {};
  if (problem === undefined) return { value: entries.map((entry) => entry.address).join(', '), message: '' };
  const reason = t.email.problems[problem];
  return { value: text, message: multiple ? t.email.inList({ address, reason }) : reason };
}

/**
 * An input for an email address. An invalid one keeps its form from being saved. The message appears once the user leaves the input or tries
 * to save, because every address is incomplete while it is being typed.
 */
export function EmailInput({ value, onChange, multiple = false, ...input }: EmailInputProps) {
  const t = useText();
  const element = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState<string | null>(null);
  const [showsMessage, setShowsMessage] = useState(value !== '');
  const text = typed !== null && readAddresses(t, typed, multiple).value === value ? typed : value;
  const { message } = readAddresses(t, text, multiple);
  useLayoutEffect(() => {
    element.current?.setCustomValidity(message);
  }, [message]);
  return (
    <TextInput
      autoComplete="off"
      inputMode="email"
      spellCheck={false}
      {...input}
      ref={element}
      value={text}
      error={showsMessage && message !== '' ? message : input.error}
      onInvalid={(event) => {
        event.preventDefault(); // the browser's own bubble would cover the same message
        setShowsMessage(true);
        event.currentTarget.focus();
      }}
      onBlur={(event) => {
        setTyped(null);
        // The message would move a button away from under the pointer before the click ends.
        if (!(event.relatedTarget instanceof HTMLButtonElement)) setShowsMessage(true);
      }}
      onChange={(event) => {
        const next = readAddresses(t, event.currentTarget.value, multiple);
        setTyped(event.currentTarget.value);
        if (next.message === '') setShowsMessage(false);
        onChange(next.value);
      }}
    />
  );
}
