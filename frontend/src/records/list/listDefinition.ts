import type { ComponentType } from 'react';
import type { Catalogue, Language } from '@/lib/i18n';
import type { BuiltInView, ListDefaults } from '@/lib/recordQuery';
import type { RowProps } from '@/records/feature';
import type { RecordColumn } from './columns';

/** The texts that a list uses for its records. */
export type ListLabels = Pick<
  Catalogue['records'],
  | 'resultCount'
  | 'newOne'
  | 'emptyOpen'
  | 'emptyOpenHint'
  | 'showAll'
  | 'emptyTitle'
  | 'emptyHint'
  | 'emptyFiltered'
  | 'bulkDone'
  | 'bulkFailed'
  | 'bulkPreview'
  | 'bulkFits'
  | 'bulkSame'
>;

/** A feature's configuration of a list. Everything else is derived from the kind's definition. */
export interface ListDefinition {
  /** the kinds that are listed together; the first one defines the fields */
  kinds: readonly string[];
  /** the list's base URL */
  address: string;
  /** the key under which the column choice is stored; defaults to the first kind */
  name?: string;
  /** custom columns, which come first and are available before the kind's definition has loaded */
  columns?: (t: Catalogue, language: Language, view: BuiltInView) => RecordColumn[];
  labels?: (t: Catalogue) => Partial<ListLabels>;
  /** the initial view */
  start?: ListDefaults | undefined;
  /** shows a state switcher above the list */
  byState?: true | undefined;
  /** the filters that are always shown */
  filters?: readonly string[] | undefined;
  /** rendered above the filters */
  listHeader?: ComponentType | undefined;
  /** renders a record as a card */
  card?: ComponentType<RowProps> | undefined;
  /** rendered above the rows, by view name */
  viewHeaders?: Partial<Record<string, ComponentType>>;
  /** rendered next to the actions, for example a link to another screen */
  listActions?: ComponentType<{ view?: BuiltInView }> | undefined;
}
