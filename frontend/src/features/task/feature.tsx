import { IconArrowsExchange, IconChecklist } from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';

/** Tasks are created on the pages of other records, so their list has no navigation entry of its own. */
const tasks: KindConfig = {
  kind: 'task',
  icon: IconChecklist,
  singular: { en: 'Task', de: 'Aufgabe' },
  plural: { en: 'Tasks', de: 'Aufgaben' },
  newLabel: { en: 'New task', de: 'Neue Aufgabe' },
  empty: {
    en: 'Tasks belong to a ticket, a change or another record, and are written on its page. All of them come together here.',
    de: 'Aufgaben gehören zu einem Ticket, einer Änderung oder einem anderen Datensatz und entstehen auf dessen Seite. Hier stehen alle beisammen.',
  },
  ...standardRoutes('/tasks'),
  inOtherKinds: true,
  columns: ['number', 'title', 'status', 'assignee', 'team', 'due_on', 'task_for'],
};

/** Shift handover notes appear at the top of My work until they are accepted. This list also holds the earlier ones. */
const handovers: KindConfig = {
  kind: 'handover',
  icon: IconArrowsExchange,
  singular: { en: 'Hand-over note', de: 'Übergabe' },
  plural: { en: 'Hand-over notes', de: 'Übergaben' },
  newLabel: { en: 'New hand-over note', de: 'Neue Übergabe' },
  empty: {
    en: 'Write down what the next shift has to know. It stands on top of My work until somebody takes it over.',
    de: 'Halten Sie fest, was die nächste Schicht wissen muss. Es steht oben in Meine Arbeit, bis es jemand übernimmt.',
  },
  ...standardRoutes('/handovers'),
  inOtherKinds: true,
  columns: ['title', 'status', 'team', 'assignee', 'changedAt'],
};

export const task: Feature = {
  kinds: [tasks, handovers],
  screens: [...recordScreens(tasks), ...recordScreens(handovers)],
};
