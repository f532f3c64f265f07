import type { Choice } from './contract';

export type ImportQuestion =
  'encoding' | 'separator' | 'sheet' | 'dates' | 'zone' | 'commas' | 'inactive' | 'kind' | 'edited';

/** What was found out about a table. */
export interface ImportTable {
  kind: string;
  tool?: string;
  /** the column that names a row */
  key?: string;
  /** due: it says when tickets are due, which Holdfast reckons itself */
  columns: { name: string; field?: string; samples: string[]; due?: boolean }[];
  fields: Choice[];
  /** kept: it stays as it is written, though nothing here is called so */
  words: { field: string; word: string; key?: string; known: boolean; kept?: boolean; count: number }[];
  /** one without an answer has to be answered before anything is imported */
  questions: { about: ImportQuestion; answer?: string; choices: { key: string; sample: string }[] }[];
}

/** What people change in how a table is understood; '' stands for nothing. */
export interface ImportCorrections {
  kind?: string;
  key?: string;
  columns?: Record<string, string>;
  words?: Record<string, Record<string, string>>;
  answers?: Partial<Record<ImportQuestion, string>>;
}

/** What an import would do, or has done. */
export interface ImportPlan {
  create: Record<string, number>;
  change: number;
  skip: number;
  steps: number;
  reasons: Record<string, number>;
  errors: { line: number; reason: string }[];
  samples: string[];
  matches?: { line: number; kind: string; name: string; id: string; title: string }[] | null;
  lacking?: Record<string, number> | null;
  /** new records of which the file says more than their kind has a place for, by kind and field */
  leftOut?: Record<string, Record<string, number>> | null;
  /** records in which the source says otherwise than people here, by field */
  kept?: Record<string, number> | null;
  warnings?: ImportWarning[] | null;
  /** the first ones */
  differences?: ImportDifference[] | null;
  differenceCount?: number;
}

/** Cells of one column that are not imported although their rows are. */
export interface ImportWarning {
  cause: 'unused_text' | 'unreadable' | 'placeholder' | 'shared_tag' | 'duplicate_name';
  column: string;
  count: number;
  /** of the first cell */
  line: number;
  sample: string;
}

/** A field of a record that is here, of which the file says something else. */
export interface ImportDifference {
  record: { id: string; kind: string; title: string };
  field: string;
  label: string;
  type: string;
  /** the field holds a date, with which both instants begin */
  day?: boolean;
  here: string;
  there: string;
  /** somebody changed it here, so it stays */
  kept: boolean;
}
