import { IconPhoneCall, IconReplace } from '@tabler/icons-react';
import { siteZone } from '@/lib/zone';
import { standardRoutes, type KindConfig } from '@/records/feature';
import { RotaShifts } from './OnCall';
import { RotationOrder } from './RotationOrder';
import { MonitoringNav } from './MonitoringNav';

export const rotas: KindConfig = {
  kind: 'rota',
  icon: IconPhoneCall,
  one: { en: 'Rota', de: 'Bereitschaft' },
  many: { en: 'On call', de: 'Bereitschaft' },
  newOne: { en: 'New rota', de: 'Neue Bereitschaft' },
  ...standardRoutes('/monitoring/on-call'),
  asks: ['title', 'members', 'first_hand_over', 'turn_days', 'daily_hours', 'zone', 'team', 'escalate_minutes'],
  get initial() {
    return { turn_days: 7, daily_hours: 24, zone: siteZone(), escalate_minutes: 15, call_priority: 1 }; // the site's zone is not known yet when this module loads
  },
  shows: ['called_last'],
  foremost: [RotationOrder, RotaShifts],
};

export const covers: KindConfig = {
  kind: 'rota_cover',
  icon: IconReplace,
  one: { en: 'Cover', de: 'Vertretung' },
  many: { en: 'Covers', de: 'Vertretungen' },
  newOne: { en: 'New cover', de: 'Neue Vertretung' },
  empty: {
    en: 'With a cover, somebody takes over the shifts of a rota for a time.',
    de: 'Mit einer Vertretung übernimmt jemand für eine Zeit die Schichten einer Bereitschaft.',
  },
  ...standardRoutes('/monitoring/covers'),
  asks: ['title', 'of_rota', 'person', 'start', 'end'],
  columns: ['title', 'of_rota', 'person', 'start', 'end'],
  head: MonitoringNav,
};
