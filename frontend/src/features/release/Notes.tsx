import { Button } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { mutationsFor } from '@/state/mutations';
import { useLanguage, useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import type { SectionProps } from '@/records/feature';

/** Offers to write the notes of a release from what it contains, as long as there are none. */
export function Notes({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const [busy, setBusy] = useState(false);
  const field = (name: string) => record.fields.find((one) => one.name === name);
  const notes = field('release_notes');
  const contains = ['changes', 'fixes'].some((name) => {
    const held = field(name)?.value;
    return Array.isArray(held) && held.length > 0;
  });
  if (notes === undefined || notes.readOnly || !contains || (notes.value ?? '') !== '') return null;
  const write = async () => {
    setBusy(true);
    try {
      const { notes: text } = await client.fetchQuery({
        queryKey: ['record', record.id, 'notes', language],
        queryFn: ({ signal }) => api.releaseNotes(record.id, language, signal),
        staleTime: 0,
      });
      if (await edits.save('edit', mutationsFor(notes, notes, text))) {
        toast({ tone: 'good', sentence: t.releases.written });
      }
    } catch (error) {
      toastError(error);
    }
    setBusy(false);
  };
  return (
    <p>
      <Button size="compact-sm" variant="light" loading={busy} onClick={() => void write()}>
        {t.releases.write}
      </Button>{' '}
      <span className="muted">{t.releases.writeHint}</span>
    </p>
  );
}
