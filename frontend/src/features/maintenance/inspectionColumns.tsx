import type { RecordRow } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import type { RecordColumn } from '@/records/list/columns';
import { daysOverdue } from '@/records/list/daysOverdue';

/** Returns the columns for an inspection's asset tag and location, which are its asset's, and for how late it is. */
export function inspectionColumns(t: Catalogue): RecordColumn[] {
  const column = (id: string, label: string, cellText: (row: RecordRow) => string): RecordColumn => ({
    id,
    label,
    field: id,
    cellText,
    cell: (row) => cellText(row) || <span className="faint">{t.common.unset}</span>,
  });
  const lateness = (row: RecordRow) => {
    const count = daysOverdue(row, new Date());
    return count === 0 ? '' : t.maintenance.days({ count });
  };
  return [
    column('asset_tag', t.term('Asset tag'), (row) => row.words['asset_tag'] ?? ''),
    column('location', t.term('Location'), (row) => row.words['location'] ?? ''),
    { ...column('daysOverdue', t.maintenance.overdueBy, lateness), field: 'due_on', screenOnly: true },
  ];
}
