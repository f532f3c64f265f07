import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Notice } from '../../ui/layout';
import { subjectOf } from './job';

/** Shows the duplicate work that concerns the user, or only that of one job. */
export function DoubleWork({ job }: { job?: string }) {
  const t = useText();
  return (useDataset('jobs')?.doubleWork ?? [])
    .filter(({ records }) => job === undefined || records.some(({ id }) => id === job))
    .map(({ id, sentence, records }) => (
      <Notice key={id} tone="risk">
        <b>{t.doubleWork.title}</b>
        <p>{sentence}</p>
        {records.map((record) => (
          <p key={record.id}>{subjectOf(record)}</p>
        ))}
      </Notice>
    ));
}
