import type { Message } from '@/lib/i18n';

/** A subject of the configuration, such as SLAs or macros. */
export interface Topic {
  /** The topic's file, or its folder with a trailing slash. */
  path: string;
  label: Message;
}

export const topics: readonly Topic[] = [
  { path: 'automation/', label: (t) => t.configTopics.automation },
  { path: 'recurring/', label: (t) => t.configTopics.recurring },
  {
    path: 'changes/periods/',
    label: (t) => t.configTopics.changesPeriods,
  },
  { path: 'replies/', label: (t) => t.configTopics.replies },
  { path: 'macros/', label: (t) => t.configTopics.macros },
  { path: 'categories.yaml', label: (t) => t.configTopics.categories },
  { path: 'priorities.yaml', label: (t) => t.configTopics.priorities },
  { path: 'calendars/', label: (t) => t.configTopics.calendars },
  { path: 'sla/', label: (t) => t.configTopics.sla },
  { path: 'workflows/', label: (t) => t.configTopics.workflows },
  { path: 'fields/', label: (t) => t.configTopics.fields },
  { path: 'forms/', label: (t) => t.configTopics.forms },
  { path: 'templates/', label: (t) => t.configTopics.templates },
];

export const isFolder = (path: string): boolean => path.endsWith('/');
