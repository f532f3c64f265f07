import { Button } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import { mutationsFor } from '@/state/mutations';
import { useLanguage, useText } from '@/state/language';
import { toast } from '@/state/toasts';
import type { SectionProps } from '@/records/feature';
import { useAction } from '@/state/useAction';

/**
 * A button that generates release notes from a release's changes and fixes and saves them. It is hidden if the release
 * has no changes or fixes, already has notes, or its notes are read-only.
 */
export function GenerateReleaseNotes({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const field = (name: string) => record.fields.find((candidate) => candidate.name === name);
  const notes = field('release_notes');
  const hasContents = ['changes', 'fixes'].some((name) => {
    const value = field(name)?.value;
    return Array.isArray(value) && value.length > 0;
  });
  const generate = useAction(async () => {
    if (notes === undefined) return;
    const { notes: text } = await client.fetchQuery({
      queryKey: ['record', record.id, 'notes', language],
      queryFn: ({ signal }) => api.releaseNotes(record.id, language, signal),
      staleTime: 0,
    });
    if (await edits.save('edit', mutationsFor(notes, notes, text))) {
      toast({ tone: 'good', message: t.releases.written });
    }
  });
  if (notes === undefined || notes.readOnly || !hasContents || (notes.value ?? '') !== '') return null;
  return (
    <p>
      <Button size="compact-sm" variant="light" loading={generate.isPending} onClick={generate.run}>
        {t.releases.write}
      </Button>{' '}
      <span className="muted">{t.releases.writeHint}</span>
    </p>
  );
}
