import { IconZoomExclamation } from '@tabler/icons-react';
import { standardKind, type Feature, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';
import { recordScreens } from '@/records/page/screens';

const { CandidatesScreen, IncidentActions, ProblemListLinks } = lazyComponents(() => import('./components'));

const problems: KindConfig = {
  ...standardKind('problem', IconZoomExclamation, '/problems'),
  inNewMenu: true,
  tracksTime: true,
  columns: ['number', 'title', 'status', 'priority', 'owner', 'service', 'known_error'],
  listActions: ProblemListLinks,
  sections: [IncidentActions],
  imported: true,
};

export const problem: Feature = {
  module: 'problems',
  kinds: [problems],
  navEntries: [
    {
      to: '/problems',
      label: (t) => t.navigation.problems,
      synonyms: (t) => t.synonyms.screens.problems,
      icon: IconZoomExclamation,
      group: 'serviceDesk',
      usedWith: ['problem.edit'],
      key: 'b',
    },
  ],
  screens: [{ path: '/problems/similar', show: CandidatesScreen }, ...recordScreens(problems)],
};
