import { type Catalogue, lookUp } from '@/lib/i18n';
import type { ModuleKey } from '@/state/modules';

export const topicGroups = ['tickets', 'serviceLevels', 'automation', 'services', 'access', 'documents'] as const;

/** A subject of the configuration that has a page of its own, such as SLAs or macros. */
export interface Topic {
  /** The id of its label in `configTopics`, and of its description and synonyms. */
  id: keyof Catalogue['configTopics'];
  /** The last part of its address. */
  slug: string;
  group: (typeof topicGroups)[number];
  /** The topic's file, or its folder with a trailing slash. */
  path: string;
  /** A second folder, whose entries have `slug` in their address. New entries go there if `forNew` is set. */
  second?: { slug: string; path: string; forNew?: true };
  /** Set if an entry is named after the record type that it is for, and not by a label. */
  perKind?: true;
  /** The module whose switch hides it. */
  module?: ModuleKey;
  /** The topic on whose page it is a tab, instead of being listed itself. */
  partOf?: 'branding';
}

export const topics: readonly Topic[] = [
  { id: 'categories', slug: 'categories', group: 'tickets', path: 'categories.yaml' },
  { id: 'priorities', slug: 'priorities', group: 'tickets', path: 'priorities.yaml' },
  {
    id: 'workflows',
    slug: 'workflows',
    group: 'tickets',
    path: 'workflows/',
    second: { slug: 'kinds', path: 'workflows/kinds/', forNew: true },
    perKind: true,
  },
  { id: 'fields', slug: 'custom-fields', group: 'tickets', path: 'fields/', perKind: true },
  {
    id: 'templates',
    slug: 'templates',
    group: 'tickets',
    path: 'templates/',
    second: { slug: 'kinds', path: 'templates/kinds/', forNew: true },
  },
  { id: 'sla', slug: 'sla', group: 'serviceLevels', path: 'sla/', second: { slug: 'options', path: 'levels/' } },
  { id: 'calendars', slug: 'calendars', group: 'serviceLevels', path: 'calendars/' },
  {
    id: 'changesPeriods',
    slug: 'maintenance-windows',
    group: 'serviceLevels',
    path: 'changes/periods/',
    module: 'changes',
  },
  { id: 'automation', slug: 'automation', group: 'automation', path: 'automation/' },
  { id: 'recurring', slug: 'recurring', group: 'automation', path: 'recurring/' },
  { id: 'macros', slug: 'macros', group: 'automation', path: 'macros/' },
  { id: 'replies', slug: 'canned-responses', group: 'automation', path: 'replies/' },
  { id: 'forms', slug: 'request-forms', group: 'services', path: 'forms/' },
  { id: 'classes', slug: 'asset-classes', group: 'services', path: 'classes/', module: 'assets' },
  {
    id: 'precedence',
    slug: 'source-precedence',
    group: 'services',
    path: 'inventory/precedence.yaml',
    module: 'assets',
  },
  { id: 'choices', slug: 'choice-lists', group: 'services', path: 'choices.yaml' },
  { id: 'restrictions', slug: 'restrictions', group: 'access', path: 'restrictions/defaults.yaml' },
  { id: 'exports', slug: 'exports', group: 'access', path: 'access/exports.yaml' },
  { id: 'signIn', slug: 'sign-in', group: 'access', path: 'computers/sign-in.yaml' },
  { id: 'branding', slug: 'branding', group: 'documents', path: 'branding/branding.yaml' },
  { id: 'mailWording', slug: 'email-templates', group: 'documents', path: 'mail/wording.yaml' },
  { id: 'letterhead', slug: 'letterhead', group: 'documents', path: 'paper/letterhead.yaml', partOf: 'branding' },
  { id: 'modules', slug: 'modules', group: 'access', path: 'interface/modules.yaml' },
  { id: 'linkButtons', slug: 'link-buttons', group: 'automation', path: 'interface/link-buttons.yaml' },
];

export const isFolder = (path: string): boolean => path.endsWith('/');

export const isRunbook = (path: string): boolean => path.startsWith('runbooks/');

export const topicSynonyms = (t: Catalogue, { id }: Topic): string => lookUp(t.synonyms.configTopics, id) ?? '';

export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

/** Returns a file's name without its folder and extension, which is the key of what it defines. */
export const keyOf = (path: string): string => path.replaceAll(/^.*\/|\.(yaml|md)$/g, '');

/** Returns the topic that a file or folder belongs to. */
export const topicOf = (path: string): Topic | undefined =>
  topics.find((topic) => topic.path === path || [topic.path, topic.second?.path].includes(folderOf(path)));

/** Reports whether a file holds the further options of an SLA policy, and so is not an entry of its own. */
export const isSlaOptions = (path: string): boolean => folderOf(path) === 'levels/';

export const slaOptionsPath = (policyPath: string): string => `levels/${keyOf(policyPath)}.yaml`;

export const slaPolicyPath = (optionsPath: string): string => `sla/${keyOf(optionsPath)}.yaml`;

/** Reports whether a file can be deleted. A topic's only file and the workflows of tickets cannot. */
export const isDeletable = (path: string): boolean => topicOf(path)?.path !== path && folderOf(path) !== 'workflows/';
