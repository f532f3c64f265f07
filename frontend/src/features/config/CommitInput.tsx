import { TextInput } from '@mantine/core';
import { type KeyboardEvent, useState } from 'react';
import { isFullDay } from '@/lib/days';
import { useText } from '@/state/language';

interface EntryProps {
  label: string;
  value: string;
  /** takes what was typed once the field is left; false refuses it */
  commit: (text: string) => boolean | undefined;
  placeholder?: string;
  wrong?: string;
  type?: 'text' | 'date';
  /** whether the label stands above the field; otherwise only screen readers have it */
  visible?: boolean;
}

/** A text that counts when the field is left or Enter is pressed, so that the file does not change with every key. */
export function Entry({ label, value, commit, placeholder, wrong, type = 'text', visible = false }: EntryProps) {
  const t = useText();
  const [typed, setTyped] = useState<string | null>(null);
  const [refused, setRefused] = useState(false);
  const done = () => {
    if (typed === null) return;
    const text = typed.trim();
    const shortYear = type === 'date' && text !== '' && !isFullDay(text);
    const bad = shortYear || (text !== value && commit(text) === false);
    setRefused(bad);
    if (!bad) setTyped(null);
  };
  return (
    <TextInput
      type={type}
      size="xs"
      {...(visible ? { label } : { 'aria-label': label })}
      value={typed ?? value}
      title={value}
      placeholder={placeholder}
      autoComplete="off"
      spellCheck={false}
      error={refused ? (wrong ?? (type === 'date' ? t.common.notDate : undefined)) : undefined}
      onChange={(event) => {
        setTyped(event.currentTarget.value);
        setRefused(false); // now, and not when the field is left: what somebody clicks on then must not move
      }}
      onBlur={done}
      onKeyDown={(event: KeyboardEvent) => {
        if (event.key === 'Enter') done();
      }}
    />
  );
}
