import { Alert } from '@mantine/core';
import { IconGavel } from '@tabler/icons-react';
import type { DifferenceView } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { FieldDiff } from '../fields/FieldDiff';

/** Shows the fields that were edited after the last approval decision. */
export function EditsSinceDecision({ changed }: { changed: readonly DifferenceView[] }) {
  const t = useText();
  if (changed.length === 0) return null;
  return (
    <Alert role="note" title={t.ticket.sinceDecided} icon={<IconGavel size={18} stroke={1.5} />} variant="light">
      <FieldDiff changed={changed} />
    </Alert>
  );
}
