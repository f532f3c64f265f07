import type { SectionProps } from '@/records/feature';
import { useKind } from '@/records/kinds';
import { fieldNamed } from '@/records/page/RecordPage';
import { AnyProperty } from '@/records/page/RecordSidebar';
import { LinkButtons } from '@/records/LinkButtons';
import classes from './asset.module.css';
import { Assignment } from './Assignment';
import { summaryFields } from './summaryFields';

/** The top of an asset's page: who has it, where and what it is, its warranty, and the everyday actions. */
export function AssetSummary({ record, edits }: SectionProps) {
  const { detail } = useKind(record.kind);
  if (detail === undefined) return null;
  return (
    <div>
      <div className={classes.summary}>
        {summaryFields
          .flatMap((name) => fieldNamed(record, name) ?? [])
          .map((field) => (
            <AnyProperty key={field.name} record={record} kind={detail} field={field} edits={edits} />
          ))}
      </div>
      <LinkButtons id={record.id} />
      <Assignment record={record} edits={edits} />
    </div>
  );
}
