import { useQuery } from '@tanstack/react-query';
import { governanceQueries } from '@/bridge/governance';

/** Says how far the work on a privacy request, a privacy task or a retention rule has come. */
export function PrivacyProgress({ record }: { record: { id: string } }) {
  return <p role="status">{useQuery(governanceQueries.privacyStatus(record.id)).data?.sentence}</p>;
}
