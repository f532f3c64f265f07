import { TextInput, type TextInputProps } from '@mantine/core';
import { useState } from 'react';
import type { Value } from '@/bridge/contract';
import { typedMinutes } from '@/lib/minutes';
import { useText } from '@/state/language';

interface MinutesInputProps {
  input: TextInputProps;
  value: Value;
  onChange: (value: Value) => void;
}

/** Minutes, which may be typed as hours or days: an input for figures would make 4 of "4h". */
export function MinutesInput({ input, value, onChange }: MinutesInputProps) {
  const t = useText();
  const [typed, setTyped] = useState<string | null>(null);
  const shown = typed !== null && typedMinutes(typed) === value ? typed : String(value ?? '');
  const unread = shown.trim() !== '' && value === null;
  return (
    <TextInput
      {...input}
      value={shown}
      placeholder="90, 4 h, 2 d"
      autoComplete="off"
      data-unread={unread || undefined}
      error={unread ? t.plans.noSpan : input.error}
      onChange={(event) => {
        setTyped(event.currentTarget.value);
        onChange(typedMinutes(event.currentTarget.value));
      }}
    />
  );
}
