import type { ReactNode } from 'react';
import type { AssetObservation } from '@/bridge/api.gen';
import { Table, type TableColumn } from '@/ui/Table';
import { lookUp } from '@/lib/i18n';
import { useText } from '@/state/language';
import { Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import classes from './inventory.module.css';

/** The number of rows that a table shows at first. */
export const rowsPerStep = 24;

/** Names a source, and says when it last reported. */
export function Observation({ of }: { of: AssetObservation }) {
  const t = useText();
  return (
    <>
      {lookUp(t.inventory.sources, of.source) ?? of.source} · <RelativeTime at={of.at} />
    </>
  );
}

interface InventoryTableProps {
  title: string;
  observation?: AssetObservation | undefined;
  columns: readonly TableColumn[];
  rows: readonly (readonly ReactNode[])[];
  /** A search box. With one, the section stays when no row matches. */
  search?: ReactNode;
}

/** One section of an asset's inventory. Renders nothing without rows, and leaves out empty columns. */
export function InventoryTable({ title, observation, columns, rows, search }: InventoryTableProps) {
  const t = useText();
  const more = useShowMore(rows, rowsPerStep);
  if (rows.length === 0 && search === undefined) return null;
  // A searchable table keeps its columns, so that they do not come and go during typing.
  const used = columns.map((_, i) => search !== undefined || rows.some((cells) => cells[i] !== undefined));
  return (
    <Section title={title} hint={observation === undefined ? undefined : <Observation of={observation} />}>
      {search}
      <div className={classes.table}>
        <Table
          scrollable
          label={t.inventory.table({ title })}
          columns={columns.filter((_, i) => used[i])}
          rows={more.shown.map((cells, i) => ({ key: String(i), cells: cells.filter((_, at) => used[at]) }))}
        />
      </div>
      {rows.length === 0 && <p className="muted">{t.inventory.noMatch}</p>}
      <ShowMore state={more} />
    </Section>
  );
}
