import type { ChangeView } from '@/bridge/api.gen';

/** What a text was from an edit on. */
export interface Version {
  edit: string;
  at: string;
  by: string;
  text: string;
}

/** All that a text was, the newest first. Versions that were removed for good, or never took effect, are not among them. */
export function versionsOf(rows: readonly ChangeView[], field: string): Version[] {
  return rows
    .filter((row) => row.field === field && typeof row.to === 'string' && row.result !== 'parked')
    .map((row) => ({ edit: row.edit, at: row.at, by: row.by?.title ?? '', text: String(row.to) }))
    .sort((a, b) => b.at.localeCompare(a.at));
}
