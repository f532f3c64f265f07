import type { RecordDetail } from '@/bridge/api.gen';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { Section } from '@/ui/page';
import { StateButtons } from '@/records/workflow/StateButtons';
import classes from './jobs.module.css';

/** Offers the workflow transitions of the job's ticket or task, so that the technician can complete it. */
export function FinishJob({ record }: { record: RecordDetail }) {
  const t = useText();
  const edits = useRecordEdits(record.id);
  const status = record.fields.find((field) => field.rule === 'state');
  if (status === undefined || record.next.length === 0) return null;
  return (
    <Section title={t.fields.status}>
      <div className={classes.finish}>
        <StateButtons
          record={record}
          field={status}
          next={record.next}
          edits={edits}
          label={(_to, name) => t.term(name)}
        />
      </div>
    </Section>
  );
}
