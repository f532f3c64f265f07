import { IconRoute, IconStairs, IconUrgent } from '@tabler/icons-react';
import { ContinuityNav } from '@/entities/continuity/ContinuityNav';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { EventProgress } from './EventProgress';
import { PlanOverview } from './PlanOverview';

const plans: KindConfig = {
  kind: 'plan',
  icon: IconRoute,
  singular: { en: 'Continuity plan', de: 'Notfallplan' },
  plural: { en: 'Continuity plans', de: 'Notfallpläne' },
  newLabel: { en: 'New continuity plan', de: 'Neuer Notfallplan' },
  empty: {
    en: 'A plan says who does what, in which order, when something big fails.',
    de: 'Ein Plan sagt, wer was in welcher Reihenfolge tut, wenn etwas Großes ausfällt.',
  },
  ...standardRoutes('/continuity/plans'),
  columns: ['number', 'title', 'status', 'applies_at', 'owner'],
  formFields: ['title', 'restores', 'rto_minutes', 'applies_at', 'owner', 'description'],
  alwaysShownFields: ['restores', 'rto_minutes', 'take_up_minutes', 'exercise_months'],
  listHeader: ContinuityNav,
  topSections: [PlanOverview],
};

const steps: KindConfig = {
  kind: 'plan_step',
  icon: IconStairs,
  singular: { en: 'Plan step', de: 'Planschritt' },
  plural: { en: 'Plan steps', de: 'Planschritte' },
  list: { to: '/continuity/steps' },
  page: '/continuity/steps/$id',
  columns: ['title', 'of_plan', 'step_role', 'step_minutes'],
  listHeader: ContinuityNav,
};

const events: KindConfig = {
  kind: 'continuity_event',
  icon: IconUrgent,
  singular: { en: 'Continuity event', de: 'Notfallereignis' },
  plural: { en: 'Continuity events', de: 'Notfallereignisse' },
  empty: {
    en: 'Exercises and emergencies stand here. Each starts from a plan.',
    de: 'Hier stehen Übungen und Ernstfälle. Jeder beginnt mit einem Plan.',
  },
  list: { to: '/continuity/events' },
  page: '/continuity/events/$id',
  columns: ['number', 'title', 'occasion', 'status', 'start'],
  start: { view: 'all', sort: '-start' },
  alwaysShownFields: ['last_copy'],
  sectionFields: ['description'],
  listHeader: ContinuityNav,
  topSections: [EventProgress],
};

export const plan: Feature = {
  kinds: [plans, steps, events],
  paletteEntries: [plans, events].map(({ list, plural, icon }) => ({ ...list, label: plural, icon })),
  screens: [plans, steps, events].flatMap((kind) => recordScreens(kind)),
};
