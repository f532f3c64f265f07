import { Alert } from '@mantine/core';
import { IconLock } from '@tabler/icons-react';
import type { FinishedView } from '@/bridge/api.gen';
import { formatDateTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';

/** Says who finished a record that is evidence, and when. Renders nothing for any other record. */
export function FinishedNotice({ finished }: { finished: FinishedView | undefined }) {
  const t = useText();
  const language = useLanguage();
  if (finished === undefined) return null;
  const time = formatDateTime(new Date(finished.at), language);
  return (
    <Alert role="note" icon={<IconLock size={18} stroke={1.5} />} variant="default">
      {finished.by === null ? t.record.finishedAt({ time }) : t.record.finishedBy({ name: finished.by.title, time })}
      {finished.fixedAt !== undefined && (
        <div>{t.record.fixedAt({ time: formatDateTime(new Date(finished.fixedAt), language) })}</div>
      )}
    </Alert>
  );
}
