import type { Message } from '@/lib/i18n';

/** A subject of the configuration, such as SLAs or macros. */
export interface Topic {
  /** The topic's file, or its folder with a trailing slash. */
  path: string;
  label: Message;
  /** Other names under which the command palette finds the topic, separated by commas. */
  synonyms: Message;
}

export const topics: readonly Topic[] = [
  { path: 'automation/', label: (t) => t.configTopics.automation, synonyms: (t) => t.synonyms.configTopics.automation },
  { path: 'chat-rules/', label: (t) => t.configTopics.chatRules, synonyms: (t) => t.synonyms.configTopics.chatRules },
  { path: 'recurring/', label: (t) => t.configTopics.recurring, synonyms: (t) => t.synonyms.configTopics.recurring },
  {
    path: 'changes/periods/',
    label: (t) => t.configTopics.changesPeriods,
    synonyms: (t) => t.synonyms.configTopics.changesPeriods,
  },
  { path: 'replies/', label: (t) => t.configTopics.replies, synonyms: (t) => t.synonyms.configTopics.replies },
  { path: 'macros/', label: (t) => t.configTopics.macros, synonyms: (t) => t.synonyms.configTopics.macros },
  {
    path: 'categories.yaml',
    label: (t) => t.configTopics.categories,
    synonyms: (t) => t.synonyms.configTopics.categories,
  },
  {
    path: 'priorities.yaml',
    label: (t) => t.configTopics.priorities,
    synonyms: (t) => t.synonyms.configTopics.priorities,
  },
  {
    path: 'restrictions/defaults.yaml',
    label: (t) => t.configTopics.restrictions,
    synonyms: (t) => t.synonyms.configTopics.restrictions,
  },
  { path: 'calendars/', label: (t) => t.configTopics.calendars, synonyms: (t) => t.synonyms.configTopics.calendars },
  { path: 'sla/', label: (t) => t.configTopics.sla, synonyms: (t) => t.synonyms.configTopics.sla },
  {
    path: 'computers/sign-in.yaml',
    label: (t) => t.configTopics.signIn,
    synonyms: (t) => t.synonyms.configTopics.signIn,
  },
  {
    path: 'access/exports.yaml',
    label: (t) => t.configTopics.exports,
    synonyms: (t) => t.synonyms.configTopics.exports,
  },
  { path: 'workflows/', label: (t) => t.configTopics.workflows, synonyms: (t) => t.synonyms.configTopics.workflows },
  { path: 'fields/', label: (t) => t.configTopics.fields, synonyms: (t) => t.synonyms.configTopics.fields },
  { path: 'forms/', label: (t) => t.configTopics.forms, synonyms: (t) => t.synonyms.configTopics.forms },
  { path: 'templates/', label: (t) => t.configTopics.templates, synonyms: (t) => t.synonyms.configTopics.templates },
];

export const isFolder = (path: string): boolean => path.endsWith('/');
