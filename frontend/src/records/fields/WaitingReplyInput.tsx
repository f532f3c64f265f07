import { Checkbox, Textarea } from '@mantine/core';
import { useState } from 'react';
import { useText } from '@/state/language';

interface WaitingReplyInputProps {
  original: string;
  /** empty if the reply is left out */
  text: string;
  onChange: (text: string) => void;
}

/** Lets the user edit or leave out a reply that applying a parked action would send. */
export function WaitingReplyInput({ original, text, onChange }: WaitingReplyInputProps) {
  const t = useText();
  const [omitted, setOmitted] = useState(original);
  const isSent = text.trim() !== '';
  return (
    <>
      <Textarea
        label={t.ticket.reply}
        rows={4}
        value={text}
        onChange={(event) => {
          onChange(event.currentTarget.value);
        }}
      />
      <Checkbox
        label={t.conflicts.sendReply}
        checked={isSent}
        onChange={() => {
          if (isSent) setOmitted(text);
          onChange(isSent ? '' : omitted);
        }}
      />
    </>
  );
}
