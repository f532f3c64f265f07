import { Alert } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import type { RecordView } from '@/bridge/api.gen';
import { useText } from '@/state/language';

/** Names a record's stored values that break their fields' bounds. Renders nothing if there are none. */
export function ImpossibleValuesNotice({ record: { impossible = [] } }: { record: RecordView }) {
  const t = useText();
  if (impossible.length === 0) return null;
  return (
    <Alert
      role="note"
      title={t.record.impossibleValues}
      icon={<IconAlertTriangle size={18} stroke={1.5} />}
      variant="default"
    >
      {impossible.map((problem) => (
        <div key={problem}>{problem}</div>
      ))}
    </Alert>
  );
}
