import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ConfigRemoval } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { RecordLink } from '@/records/links';
import { useText } from '@/state/language';

/** Warns that the draft removes statuses or custom fields that records use. The draft must have no errors. */
export function DraftRemovals() {
  const t = useText();
  const { data, isPending, error } = useQuery(queries.configRemovals());
  if (isPending) return <p className="muted">{t.config.checkingRemovals}</p>;
  if (data === undefined) return <p className="muted">{error.message}</p>;
  const warning = ({ kind, key, label, records, examples }: ConfigRemoval, message: typeof t.config.removedField) => (
    <Alert key={`${kind}/${key}`} color="yellow">
      {message({ label, count: records })}
      {examples.map((record) => (
        <div key={record.id}>
          <span className="num">{record.number}</span> <RecordLink record={record} />
        </div>
      ))}
    </Alert>
  );
  return (
    <>
      {data.statuses.map((status) => warning(status, t.config.removedStatus))}
      {data.fields.map((field) => warning(field, t.config.removedField))}
    </>
  );
}
