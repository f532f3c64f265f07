import { IconPhoneCall, IconReplace } from '@tabler/icons-react';
import { siteZone } from '@/lib/zone';
import { standardRoutes, type KindConfig } from '@/records/feature';
import { RotaShifts } from './OnCall';
import { RotationOrder } from './RotationOrder';
import { MonitoringNav } from './MonitoringNav';

export const rotas: KindConfig = {
  kind: 'rota',
  icon: IconPhoneCall,
  singular: { en: 'Rota', de: 'Bereitschaft' },
  plural: { en: 'On call', de: 'Bereitschaft' },
  newLabel: { en: 'New rota', de: 'Neue Bereitschaft' },
  ...standardRoutes('/monitoring/on-call'),
  formFields: ['title', 'members', 'first_hand_over', 'turn_days', 'daily_hours', 'zone', 'team', 'escalate_minutes'],
  get initial() {
    return { turn_days: 7, daily_hours: 24, zone: siteZone(), escalate_minutes: 15, call_priority: 1 }; // the site's zone is not known yet when this module loads
  },
  alwaysShownFields: ['called_last'],
  topSections: [RotationOrder, RotaShifts],
};

export const covers: KindConfig = {
  kind: 'rota_cover',
  icon: IconReplace,
  singular: { en: 'Cover', de: 'Vertretung' },
  plural: { en: 'Covers', de: 'Vertretungen' },
  newLabel: { en: 'New cover', de: 'Neue Vertretung' },
  empty: {
    en: 'With a cover, somebody takes over the shifts of a rota for a time.',
    de: 'Mit einer Vertretung übernimmt jemand für eine Zeit die Schichten einer Bereitschaft.',
  },
  ...standardRoutes('/monitoring/covers'),
  formFields: ['title', 'of_rota', 'person', 'start', 'end'],
  columns: ['title', 'of_rota', 'person', 'start', 'end'],
  listHeader: MonitoringNav,
};
