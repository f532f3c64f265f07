import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { liveQuery } from '@/bridge/liveQuery';
import type { SectionProps } from '@/records/feature';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { Loaded } from '@/ui/states';
import { ConnectionTest } from './ConnectionTest';
import { CutOver, ImportRun } from './ImportRun';
import { Reconciliation } from './Reconciliation';

/** The steps of an import by API. Once it has started, its progress comes before the connection test. */
export function ApiImport({ record: { id } }: SectionProps) {
  const messages = useText().apiImport;
  const may = useMay('config.publish');
  const query = useQuery({ ...liveQuery('/api-imports/{id}', { path: { id } }, () => true), enabled: may });
  if (!may) return null;
  return (
    <Loaded query={query}>
      {(status) => (
        <>
          {status.offline && (
            <Alert color="yellow" role="note">
              {messages.offline}
            </Alert>
          )}
          {status.state === 'none' && <ConnectionTest id={id} status={status} />}
          <ImportRun id={id} status={status} />
          {status.reconciliation !== undefined && (
            <Reconciliation key={status.reconciliation.at} id={id} tool={status.tool} result={status.reconciliation} />
          )}
          {status.hasCopies && <CutOver id={id} status={status} />}
          {status.state !== 'none' && <ConnectionTest id={id} status={status} />}
        </>
      )}
    </Loaded>
  );
}
