import { IconPhoneCall, IconReplace } from '@tabler/icons-react';
import { siteZone } from '@/lib/zone';
import { standardKind, type KindConfig } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';

const { RotaShifts, RotationOrder, MonitoringNav } = lazyComponents(() => import('./components'));

export const rotas: KindConfig = {
  ...standardKind('rota', IconPhoneCall, '/monitoring/on-call'),
  formFields: ['title', 'members', 'first_hand_over', 'turn_days', 'daily_hours', 'zone', 'team', 'escalate_minutes'],
  get initial() {
    return { turn_days: 7, daily_hours: 24, zone: siteZone(), escalate_minutes: 15, call_priority: 1 }; // the site's zone is not known yet when this module loads
  },
  alwaysShownFields: ['called_last'],
  topSections: [RotationOrder, RotaShifts],
};

export const covers: KindConfig = {
  ...standardKind('rota_cover', IconReplace, '/monitoring/covers'),
  formFields: ['title', 'of_rota', 'person', 'start', 'end'],
  columns: ['title', 'of_rota', 'person', 'start', 'end'],
  listHeader: MonitoringNav,
};
