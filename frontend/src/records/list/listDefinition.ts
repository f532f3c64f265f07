import type { ComponentType } from 'react';
import type { Catalogue, Language } from '@/lib/i18n';
import type { Start } from '@/lib/recordQuery';
import type { RowProps } from '@/records/feature';
import type { RecordColumn } from './columns';

/** What a list calls its records. */
export type ListWords = Pick<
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

/** What a feature says of a list of its records; all else follows from what the program says of their kind. */
export interface Listing {
  /** kinds that the program lists together; the first one says which fields there are */
  kinds: readonly string[];
  /** where it stands, without what is behind the "?" */
  address: string;
  /** the name under which its columns are kept; without it, the first kind */
  name?: string;
  /** columns of its own: they come first, and are there before anything is known of the kind */
  columns?: (t: Catalogue, language: Language) => RecordColumn[];
  words?: (t: Catalogue) => Partial<ListWords>;
  /** what it opens with */
  start?: Start | undefined;
  /** its states can be chosen at once above it */
  byState?: true | undefined;
  /** the filters that are always there */
  filters?: readonly string[] | undefined;
  /** what stands above its filters */
  head?: ComponentType | undefined;
  /** draws a record as a card */
  card?: ComponentType<RowProps> | undefined;
  /** what stands above its rows in a view */
  above?: Partial<Record<string, ComponentType>>;
  /** what stands beside its actions, such as the way to a screen of its own */
  beside?: ComponentType | undefined;
}
