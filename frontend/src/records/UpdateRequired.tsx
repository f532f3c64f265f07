import { Alert } from '@mantine/core';
import { IconPackages } from '@tabler/icons-react';
import type { RecordView } from '@/bridge/api.gen';
import { useText } from '@/state/language';

/** Warns that a record contains data that only a newer version can show. Renders nothing otherwise. */
export function UpdateRequired({ record }: { record: RecordView }) {
  const t = useText();
  if (record.newer !== true) return null;
  return (
    <Alert role="note" title={t.pendingEdits.newerTitle} icon={<IconPackages size={18} stroke={1.5} />} variant="light">
      {t.pendingEdits.newer}
    </Alert>
  );
}
