import type { Icon } from '@tabler/icons-react';
import type { ComponentType } from 'react';
import type { RecordDetail, Row } from '@/bridge/api.gen';
import type { BulkTarget, Values } from '@/bridge/types';
import type { Words } from '@/lib/i18n';
import type { Start } from '@/lib/recordQuery';
import type { SearchParams } from '@/lib/search';
import type { RecordEdits } from '@/state/edits';
import type { OpenedField } from '@/state/typeAhead';

/** What a feature folder says of itself. All that leads to its screens follows from this: see src/app/features.ts. */
export interface Feature {
  /** the kinds of records that it shows */
  kinds?: readonly ShownKind[];
  places?: readonly Place[];
  /** what lies within its places: the palette leads there once it is typed */
  innerPlaces?: readonly Place[];
  screens?: readonly Screen[];
}

export interface Address {
  to: string;
  search?: Record<string, string>;
}

/** An entry of the sidebar; the palette and "g" with a letter lead there too. */
export interface Place extends Address {
  label: Words;
  icon: Icon;
  /** the letter after "g" */
  key?: string;
  /** below the line, with what is about the program */
  lower?: boolean;
  /** a figure beside it */
  badge?: ComponentType;
}

export interface ScreenProps {
  /** the parts of the path that begin with $ */
  params: Readonly<Record<string, string>>;
  search: SearchParams;
  /** replaces what stands behind the "?" */
  setSearch: (search: Record<string, unknown>) => void;
}

export interface Screen {
  /** such as "/catalogue/$id" */
  path: string;
  show: ComponentType<ScreenProps>;
}

/**
 * A kind of records as the interface shows it. Where its feature has no screen of its own for the list, the page or the form, there is the one that all kinds
 * have.
 */
export interface ShownKind {
  /** as the program names it */
  kind: string;
  icon: Icon;
  /** "Service" and "Services" */
  one: Words;
  many: Words;
  /** "New service", where a language bends the word for new */
  newOne?: Words;
  list: Address;
  /** the path of a record, with $id in it; without it, records have no page of their own and lead to the list */
  page: string;
  /** where a new one is written; without it, people do not make them */
  form?: Address;
  /** the field of the form that gets what is typed before it is drawn */
  opens?: OpenedField;
  /** the fields that its form asks for at once, where these are not the ones that matter in every list */
  asks?: readonly string[];
  /** the fields that its page shows even while they are empty, beside those that matter in every list */
  shows?: readonly string[];
  /** what its form holds before anything is typed */
  initial?: Values;
  /** fields of its form that stay on one row with the next one, such as a figure and its unit */
  paired?: readonly string[];
  /** the filters that always stand above its list, where these are not the usual ones */
  filters?: readonly string[];
  /** stands in the New menu, with a hint where its name does not say enough */
  inNewMenu?: true | Words;
  /** the fields that its list shows, in this order */
  columns?: readonly string[];
  /** what its list opens with, where that is not what is open, changed last */
  start?: Start;
  /** its states can be chosen at once above its list, because people look at one after the other */
  byState?: true;
  /** what an empty list says of these records: what they are for, or where they come from */
  empty?: Words;
  /** what stands above the filters of its list, such as the ways to others that belong to it */
  head?: ComponentType;
  /** what stands before a name in its list */
  face?: ComponentType<RowProps>;
  /** draws a record as a card, in a list that can be shown so */
  card?: ComponentType<RowProps>;
  /** what stands beside the actions of its list */
  beside?: ComponentType;
  /** what else can be done with the records that are marked in its list */
  marked?: ComponentType<MarkedProps>;
  /** the state in which its tasks are worked through: they stand on top then, and each can fail */
  checklistIn?: string;
  /** what its page shows first, because somebody has to act on it */
  foremost?: readonly ComponentType<SectionProps>[];
  /** what its page shows between the texts and the conversation */
  sections?: readonly ComponentType<SectionProps>[];
  /** the fields that its sections show, which therefore stand nowhere else on its page and in no form */
  apart?: readonly string[];
  /** its list stands among the other records of the sidebar, for lack of a place of its own */
  amongOthers?: true;
  /** tables can be brought in as records of it */
  imported?: boolean;
}

export interface RowProps {
  row: Row;
}

export interface MarkedProps {
  meant: BulkTarget;
  count: number;
}

export interface SectionProps {
  record: RecordDetail;
  edits: RecordEdits;
}

/** The usual addresses of a kind: its list, a record below it, and the form. */
export function below(path: string): Required<Pick<ShownKind, 'list' | 'page' | 'form'>> {
  return { list: { to: path }, page: `${path}/$id`, form: { to: `${path}/new` } };
}
