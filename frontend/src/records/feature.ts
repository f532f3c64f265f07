import type { Icon } from '@tabler/icons-react';
import type { QueryClient } from '@tanstack/react-query';
import type { ComponentType } from 'react';
import type { RecordDetail, RecordView, Row } from '@/bridge/api.gen';
import type { BulkTarget, Values } from '@/bridge/types';
import { type Catalogue, lookUp, type Message } from '@/lib/i18n';
import type { BuiltInView, ListDefaults } from '@/lib/recordQuery';
import type { SearchParams } from '@/lib/search';
import type { RecordEdits } from '@/state/edits';
import type { OpenedField } from '@/state/typeAhead';
import type { ModuleKey } from '@/state/modules';
import type { RecordColumn } from './list/columns';

/** What a feature registers with the app. src/app/features.ts derives routes and navigation from it. */
export interface Feature {
  /** the module whose switch hides its entries */
  module?: ModuleKey;
  /** its entries are offered only to somebody with one of these permissions */
  needs?: readonly string[];
  /** the record kinds that the feature displays */
  kinds?: readonly KindConfig[];
  /** the entries of the sidebar */
  navEntries?: readonly NavEntry[];
  /** ticket queues, which the sidebar lists first under Service desk */
  queues?: readonly NavEntry[];
  /** secondary destinations, which the command palette offers when the user searches for them */
  paletteEntries?: readonly NavEntry[];
  screens?: readonly ScreenRoute[];
}

export interface RouteTarget {
  to: string;
  search?: Record<string, string>;
}

/**
 * The parts of the sidebar. `top` and `bottom` have no heading and are always visible. Unless they are pinned, the entries of
 * `administration` are only on that page, and those of `search` only in the command palette.
 */
export type NavGroup =
  | 'top'
  | 'serviceDesk'
  | 'changes'
  | 'assets'
  | 'operations'
  | 'organisation'
  | 'administration'
  | 'search'
  | 'more'
  | 'bottom';

/** A sidebar entry. It is also reachable from the command palette and by "g" followed by a letter. */
export interface NavEntry extends RouteTarget, Pick<Feature, 'module' | 'needs'> {
  label: Message;
  /** what the screen is for, on the Administration page */
  about?: Message;
  /** the kind that it lists, whose module's switch hides it */
  kind?: string;
  /** other names under which the command palette finds the screen, separated by commas */
  synonyms?: Message;
  icon: Icon;
  /** the addresses of other lists that its screen leads to; the entry stays marked on them */
  subLists?: readonly string[];
  /** the letter after "g" */
  key?: string;
  /** its place in the sidebar; without one it is listed under More */
  group?: NavGroup;
  /** the permissions of those who use the screen; for somebody with none of them, only the command palette has it */
  usedWith?: readonly string[];
  /** the sidebar of an organisation with one site leaves it out */
  needsSeveralSites?: true;
  /** a count shown next to the label */
  badge?: ComponentType;
}

export interface ScreenProps {
  /** the path parameters (segments that begin with $) */
  params: Readonly<Record<string, string>>;
  search: SearchParams;
  /** replaces the query string */
  setSearch: (search: Record<string, unknown>) => void;
}

export interface ScreenRoute {
  /** such as "/catalogue/$id" */
  path: string;
  show: ComponentType<ScreenProps>;
  /** starts to load what the screen shows, when it is opened or about to be; it must have no other effect */
  prefetch?: (client: QueryClient, params: ScreenProps['params']) => Promise<void>;
  /**
   * renders the screen out of sight when the pointer or the cursor rests on a link to it; whatever it reads outside props, state, queries
   * and stores may have changed by the time it is shown
   */
  prerender?: boolean;
}

/** The messages of a record kind. Those of the built-in kinds are in the namespace `kinds`. */
export interface KindTexts {
  /** such as "Service" */
  singular: string;
  /** such as "Services" */
  plural: string;
  /** such as "New service" */
  create: string;
  /** such as "No services yet" */
  emptyTitle: string;
  /** the empty list's explanation of what these records are for or where they come from */
  emptyHint?: string;
  /** shown below the kind's name in the New menu */
  menuHint?: string;
}

/** Configures how a record kind is displayed. The generic list, page and form are used unless the feature provides its own. */
export interface KindConfig {
  /** the kind's name in the API */
  kind: string;
  icon: Icon;
  texts: (t: Catalogue) => KindTexts;
  list: RouteTarget;
  /** the path of a record, containing $id; without $id, records have no page and link to the list */
  page: string;
  /** the route of the creation form; omitted if users do not create these records */
  form?: RouteTarget;
  /** the form field that receives keystrokes typed before the form has rendered */
  typeAheadField?: OpenedField;
  /** the fields that the form shows initially, if they differ from the default key fields */
  formFields?: readonly string[];
  /** the fields that the page shows even when empty, in addition to the key fields */
  alwaysShownFields?: readonly string[];
  /** the form's initial values */
  initial?: Values;
  /** form fields that share a row with the next field, such as a number and its unit */
  paired?: readonly string[];
  /** the filters that are always shown above the list, if they differ from the defaults */
  filters?: readonly string[];
  /** adds the kind to the New menu */
  inNewMenu?: true;
  /** the list's columns, in order */
  columns?: readonly string[];
  /** further columns that are no field of the kind; `columns` and `viewColumns` may name them */
  extraColumns?: (t: Catalogue) => RecordColumn[];
  /** the columns of those built-in views that have their own */
  viewColumns?: Partial<Record<BuiltInView, readonly string[]>>;
  /** the list's initial view; the default is open records, most recently edited first */
  start?: ListDefaults;
  /** shows a state switcher above the list */
  byState?: true;
  /** rendered above the list's filters, for example links to related lists */
  listHeader?: ComponentType;
  /** rendered before the title in each row */
  rowIcon?: ComponentType<RowProps>;
  /** renders a record as a card, which enables the card layout */
  card?: ComponentType<RowProps>;
  /** rendered next to the list's actions */
  listActions?: ComponentType<{ view?: BuiltInView }>;
  /** additional bulk actions for the selected records */
  bulkActions?: ComponentType<BulkActionProps>;
  /** additional actions in the menu of a record that the user may edit */
  pageActions?: ComponentType<{ record: RecordView }>;
  /** the state in which the tasks become a checklist: they move to the top and each can be marked as failed */
  checklistIn?: string;
  /** the page shows the time spent, and offers to log time */
  tracksTime?: boolean;
  /** sections at the top of the page, for things that need action */
  topSections?: readonly ComponentType<SectionProps>[];
  /** presents the approval and these fields in place of the generic layout; tasks and files then move to the sidebar */
  body?: { show: ComponentType<SectionProps>; fields: readonly string[] };
  /** sections between the long texts and the conversation */
  sections?: readonly ComponentType<SectionProps>[];
  /** further tabs beside the notes and the history */
  tabs?: readonly { name: string; label: Message; module?: ModuleKey; show: ComponentType<SectionProps> }[];
  /** the fields that the sections display, which are omitted from the rest of the page and from forms */
  sectionFields?: readonly string[];
  /** lists the kind under More in the sidebar, because it has no entry of its own */
  inOtherKinds?: true;
  /** records of this kind cannot be archived */
  permanent?: true;
  /** records of this kind can be imported from a spreadsheet */
  imported?: boolean;
}

export interface RowProps {
  row: Row;
}

export interface BulkActionProps {
  target: BulkTarget;
  count: number;
}

export interface SectionProps {
  record: RecordDetail;
  edits: RecordEdits;
}

/** Returns the conventional list, record and form routes under a base path. */
export function standardRoutes(path: string): Required<Pick<KindConfig, 'list' | 'page' | 'form'>> {
  return { list: { to: path }, page: `${path}/$id`, form: { to: `${path}/new` } };
}

/** Configures a built-in kind with the messages of its name, and the conventional routes under a base path. */
export function standardKind(kind: keyof Catalogue['kinds'], icon: Icon, path: string) {
  return { kind, icon, texts: (t: Catalogue): KindTexts => t.kinds[kind], ...standardRoutes(path) };
}

/** Returns the navigation entry for the list of a kind. */
export function listEntry({ kind, list, texts, icon }: KindConfig): NavEntry {
  return { ...list, kind, label: (t) => texts(t).plural, synonyms: (t) => lookUp(t.synonyms.kinds, kind) ?? '', icon };
}
