import { Textarea, TextInput } from '@mantine/core';
import { type ChangeEvent, type KeyboardEvent, useState } from 'react';
import { isFullDay } from '@/lib/days';
import { useText } from '@/state/language';

interface CommitInputProps {
  label: string;
  value: string;
  /** Receives the trimmed text on blur or Enter. Returning false rejects it. */
  commit: (text: string) => boolean | undefined;
  placeholder?: string;
  error?: string;
  /** The id of an error about the committed value. It marks the input as invalid. */
  errorId?: string | undefined;
  /** In a multiline input, Enter starts a new line. A value that has line breaks always gets one. */
  type?: 'text' | 'multiline' | 'date' | 'time';
  /** Whether the label is shown above the input. Otherwise only screen readers get it. */
  visible?: boolean;
}

/**
 * A text input that calls `commit` with the changed text on blur or Enter, so that the file is not rewritten on every keystroke. If
 * `commit` returns false, the text stays, `error` is shown and the file cannot be saved. `visible` shows the label.
 */
export function CommitInput({
  label,
  value,
  commit,
  placeholder,
  error,
  errorId,
  type = 'text',
  visible = false,
}: CommitInputProps) {
  const t = useText();
  const [typed, setTyped] = useState<string | null>(null);
  const [rejected, setRejected] = useState(false);
  const commitTyped = () => {
    if (typed === null) return;
    const text = typed.trim();
    const incompleteDate = type === 'date' && text !== '' && !isFullDay(text);
    const invalid = incompleteDate || (text !== value && commit(text) === false);
    setRejected(invalid);
    if (!invalid) setTyped(null);
  };
  const emptyError = typed?.trim() === '' ? t.requests.wrong.missing : true;
  const defaultError = type === 'date' ? t.common.notDate : emptyError;
  const input = {
    size: 'xs',
    ...(visible ? { label } : { 'aria-label': label }),
    value: typed ?? value,
    placeholder,
    error: rejected ? (error ?? defaultError) : errorId !== undefined,
    'aria-errormessage': errorId,
    'data-left-open': rejected || undefined,
    onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => {
      setTyped(event.currentTarget.value);
      setRejected(false); // Not on blur, which would shift the layout under a click.
    },
    onBlur: commitTyped,
  };
  if (type === 'multiline' || value.includes('\n')) return <Textarea {...input} autosize minRows={2} maxRows={16} />;
  return (
    <TextInput
      {...input}
      type={type}
      title={type === 'text' ? value : undefined}
      autoComplete="off"
      spellCheck={false}
      onKeyDown={(event: KeyboardEvent) => {
        if (event.key === 'Enter') commitTyped();
      }}
    />
  );
}
