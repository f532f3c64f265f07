/** Names for parts of the generated API types. Times are RFC 3339 text; ids, edit ids and 64-bit numbers are text. */
import type {
  WriteBundleRequest,
  MutationRequest,
  FieldValue,
  FieldView,
  FilePolicy,
  ImportRequest,
  RecordList,
  EntryInputBody,
} from './api.gen';
import type { BodyOf, QueryOf } from './http';

/** The name of a kind of record, such as `incident`. */
export type Kind = string;

/** Field values by field name. */
export type Values = Record<string, FieldValue>;

/** The ids of the edits that the author of a new edit had seen in a field. They are sent back unchanged. */
export type Seen = FieldView['seen'];

/** A mutation with one operation: the properties that it requires, and those that it allows. */
type MutationOf<
  Op extends MutationRequest['op'],
  Needs extends keyof MutationRequest = never,
  Allows extends keyof MutationRequest = never,
> = { op: Op } & Required<Pick<MutationRequest, Needs>> & Pick<MutationRequest, Allows>;

/** One step of an edit. The API describes a single flat object; this narrows it by operation. */
export type Mutation =
  | (MutationOf<'set', 'field' | 'seen', 'successors'> & { value: FieldValue })
  | (MutationOf<'text', 'field' | 'base' | 'seen'> & { value: string })
  | (MutationOf<'add' | 'remove', 'field', 'seen'> & { value: string })
  | (MutationOf<'append', 'field', 'item'> & { value: Omit<EntryInputBody, 'item'> })
  | MutationOf<'count', 'field' | 'delta'>
  | (MutationOf<'transition', 'to' | 'from', 'sight' | 'successors' | 'includes'> & { with: Values })
  | (MutationOf<'claim', 'field' | 'expected'> & { value: string })
  | MutationOf<'archive'>
  | MutationOf<'restore'>
  | MutationOf<'settle', 'edit'>;

export type FieldType = FieldView['type'];
export type FieldRule = FieldView['rule'];
export type FileRetention = FilePolicy['keep'];
export type BundleCommits = NonNullable<WriteBundleRequest['commits']>;
export type ImportFormat = ImportRequest['as'];

/** Selects and orders records; the kinds are given separately. */
export type RecordFilter = Omit<QueryOf<'/records'>, 'kind'>;

/** One page of a record list, with the property names that other pages have. */
export type RecordPage = Omit<RecordList, 'records' | 'counts'> & {
  rows: RecordList['records'];
  facets: RecordList['counts'];
};

/** The user's corrections to how an imported table is interpreted. */
export type ImportCorrections = Omit<BodyOf<'/imports/{id}/dry-run'>, 'mapping'>;

type BulkRequest = BodyOf<'/records/changes'>;

/** The records that a bulk edit applies to: selected ones, or all that match a list. */
export type BulkTarget = Required<Pick<BulkRequest, 'records'>> | Required<Pick<BulkRequest, 'list'>>;

/** What a bulk edit does to each record. */
export type BulkEdit = Omit<BulkRequest, 'records' | 'list'> & { action: string };
