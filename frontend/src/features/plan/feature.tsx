import { IconRoute, IconStairs, IconUrgent } from '@tabler/icons-react';
import { ContinuityNav } from '@/entities/continuity/ContinuityNav';
import { type Feature, type KindConfig, listEntry, standardKind } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const { EventProgress, PlanOverview, ReadinessLine, ReadinessScreen } = lazyComponents(() => import('./components'));

const plans: KindConfig = {
  ...standardKind('plan', IconRoute, '/continuity/plans'),
  columns: ['number', 'title', 'status', 'applies_at', 'owner'],
  formFields: ['title', 'restores', 'rto_minutes', 'applies_at', 'owner', 'description'],
  alwaysShownFields: ['restores', 'rto_minutes', 'take_up_minutes', 'exercise_months'],
  listHeader: ContinuityNav,
  topSections: [ReadinessLine, PlanOverview],
};

const steps: KindConfig = {
  kind: 'plan_step',
  icon: IconStairs,
  texts: (t) => t.kinds.plan_step,
  list: { to: '/continuity/steps' },
  page: '/continuity/steps/$id',
  columns: ['title', 'of_plan', 'step_role', 'step_minutes'],
  listHeader: ContinuityNav,
};

const events: KindConfig = {
  kind: 'continuity_event',
  icon: IconUrgent,
  texts: (t) => t.kinds.continuity_event,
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
  module: 'continuity',
  kinds: [plans, steps, events],
  paletteEntries: [plans, events].map(listEntry),
  screens: [
    ...[plans, steps, events].flatMap((kind) => recordScreens(kind)),
    { path: '/continuity/plans/$id/readiness', show: ReadinessScreen },
  ],
};
