import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ErasureTarget } from '@/bridge/api.gen';
import { governanceApi, governanceFiles, governanceQueries } from '@/bridge/governance';
import { useLanguage, useText } from '@/state/language';
import { savePdf } from '@/records/pdf/savePdf';
import { OccurrenceList } from './Privacy';
import { PrivacyProgress } from './PrivacyProgress';

/** Lets a member of a team see, export and erase the matches of its privacy task. */
export function PrivacyTaskPanel({ record }: { record: { id: string; title: string } }) {
  const t = useText();
  const language = useLanguage();
  const status = useQuery(governanceQueries.privacyStatus(record.id));
  const actionable = status.data?.actionable === true;
  // The search scans all records, so edits do not repeat it, except for the leader's report that it has erased the selection.
  const {
    data: found,
    error,
    refetch,
    isFetching,
    dataUpdatedAt,
  } = useQuery({
    queryKey: ['privacyTaskMatches', record.id, language, status.data?.revision],
    queryFn: () => governanceApi.findTaskMatches(record.id, language),
    enabled: actionable,
    gcTime: 0,
    refetchOnWindowFocus: false,
  });
  const concernsPerson = found !== undefined && found.names.length > 0;
  const erase = (places: ErasureTarget[]) => governanceApi.eraseTaskMatches(record.id, places);
  return (
    <div>
      <PrivacyProgress record={record} />
      {actionable && (
        <>
          <Button variant="default" mt="sm" mr="sm" loading={isFetching} onClick={() => void refetch()}>
            {t.governance.find}
          </Button>
          {concernsPerson && (
            <Button
              variant="default"
              mt="sm"
              onClick={() => void savePdf(t, record.title, governanceFiles.privacyTask(record.id, language), 'html')}
            >
              {t.governance.exportPersonalData}
            </Button>
          )}
          {error !== null && <p role="alert">{error.message}</p>}
          {found !== undefined && (
            <OccurrenceList key={dataUpdatedAt} personalData={found} erase={found.mayRemove ? erase : undefined} />
          )}
        </>
      )}
    </div>
  );
}
