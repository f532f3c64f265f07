import type { LocalisedText } from '@/lib/i18n';

/** A subject of the configuration, such as SLAs or macros. */
export interface Topic {
  /** The topic's file, or its folder with a trailing slash. */
  path: string;
  label: LocalisedText;
}

export const topics: readonly Topic[] = [
  { path: 'automation/', label: { en: 'Automation rules', de: 'Automatisierung: Regeln' } },
  { path: 'recurring/', label: { en: 'Recurring tickets', de: 'Wiederkehrende Tickets' } },
  {
    path: 'changes/periods/',
    label: { en: 'Maintenance windows and blackouts', de: 'Wartungsfenster und Sperrzeiten' },
  },
  { path: 'replies/', label: { en: 'Ready texts (canned replies)', de: 'Fertige Texte (Textbausteine)' } },
  { path: 'macros/', label: { en: 'Macros', de: 'Makros' } },
  { path: 'categories.yaml', label: { en: 'Categories', de: 'Kategorien' } },
  { path: 'priorities.yaml', label: { en: 'Priorities', de: 'Prioritäten' } },
  { path: 'calendars/', label: { en: 'Opening hours and holidays', de: 'Servicezeiten und Feiertage' } },
  { path: 'sla/', label: { en: 'Service levels (SLA)', de: 'Service-Level (SLA)' } },
  { path: 'workflows/', label: { en: 'Life cycles (workflows)', de: 'Lebenszyklen (Workflows)' } },
  { path: 'fields/', label: { en: 'Own fields', de: 'Eigene Felder' } },
  { path: 'forms/', label: { en: 'Request forms', de: 'Formulare für Anfragen' } },
  { path: 'templates/', label: { en: 'Templates', de: 'Vorlagen' } },
];

export const isFolder = (path: string): boolean => path.endsWith('/');
