import type { Ref } from '@/bridge/api.gen';
import { RecordLink } from '@/records/links';

/** Links to a record by its number and title. A record that was never created has only a title. */
export function RecordHeading({ record }: { record: Ref }) {
  if (record.kind === '') return <span>{record.title}</span>;
  return <RecordLink record={record}>{`${record.number ?? ''} ${record.title}`.trim()}</RecordLink>;
}
