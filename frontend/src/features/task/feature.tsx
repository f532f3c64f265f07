import { IconArrowsExchange, IconChecklist } from '@tabler/icons-react';
import { standardKind, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';

/** Tasks are created on the pages of other records, so their list has no navigation entry of its own. */
const tasks: KindConfig = {
  ...standardKind('task', IconChecklist, '/tasks'),
  inOtherKinds: true,
  tracksTime: true,
  columns: ['number', 'title', 'status', 'assignee', 'team', 'due_on', 'task_for'],
};

/** Shift handover notes appear at the top of My work until they are accepted. This list also holds the earlier ones. */
const handovers: KindConfig = {
  ...standardKind('handover', IconArrowsExchange, '/handovers'),
  inOtherKinds: true,
  columns: ['title', 'status', 'team', 'assignee', 'changedAt'],
};

export const task: Feature = {
  kinds: [tasks, handovers],
  screens: [...recordScreens(tasks), ...recordScreens(handovers)],
};
