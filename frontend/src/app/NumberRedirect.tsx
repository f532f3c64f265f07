import { IconSearch } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Navigate } from '@tanstack/react-router';
import { liveQuery } from '@/bridge/liveQuery';
import { useText } from '@/state/language';
import type { ScreenProps } from '@/records/feature';
import { useRecordPath } from '@/records/kinds';
import { LoadedRecord } from '@/records/LoadedRecord';
import { Empty } from '@/ui/states';

/** The target of holdfast://NUMBER links. It redirects to the record with that number. */
export function NumberRedirect({ params }: ScreenProps) {
  const t = useText();
  const pathOf = useRecordPath();
  const number = params['number'] ?? '';
  const query = useQuery(liveQuery('/numbers/{name}', { path: { name: number } }));
  return (
    <LoadedRecord query={query}>
      {({ record }) =>
        record === undefined ? (
          <Empty screen icon={IconSearch} title={t.help.notHere({ number })} hint={t.help.notHereHint} />
        ) : (
          <Navigate to={pathOf(record)} replace />
        )
      }
    </LoadedRecord>
  );
}
