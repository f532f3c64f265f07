import { IconZoomExclamation } from '@tabler/icons-react';
import { standardRoutes, type Feature, type KindConfig } from '@/records/feature';
import { recordScreens } from '@/records/page/screens';
import { ProblemListLinks, CandidatesScreen } from './Candidates';
import { IncidentActions } from './IncidentActions';

const problems: KindConfig = {
  kind: 'problem',
  icon: IconZoomExclamation,
  singular: { en: 'Problem', de: 'Problem' },
  plural: { en: 'Problems', de: 'Probleme' },
  newLabel: { en: 'New problem', de: 'Neues Problem' },
  empty: {
    en: 'Several incidents with one cause? Write the cause down once, and all of them are answered together.',
    de: 'Mehrere Störungen mit einer Ursache? Halten Sie die Ursache einmal fest, und alle werden gemeinsam beantwortet.',
  },
  ...standardRoutes('/problems'),
  inNewMenu: { en: 'What is behind several incidents', de: 'Was hinter mehreren Störungen steckt' },
  columns: ['number', 'title', 'status', 'priority', 'owner', 'service', 'known_error', 'changedAt'],
  listActions: ProblemListLinks,
  sections: [IncidentActions],
  imported: true,
};

export const problem: Feature = {
  kinds: [problems],
  navEntries: [{ to: '/problems', label: { en: 'Problems', de: 'Probleme' }, icon: IconZoomExclamation, key: 'b' }],
  screens: [{ path: '/problems/similar', show: CandidatesScreen }, ...recordScreens(problems)],
};
