import { IconSettings } from '@tabler/icons-react';
import type { Feature } from '@/records/feature';
import { lazyComponents } from '@/records/lazyComponents';

const { PasskeysScreen, SettingsScreen } = lazyComponents(() => import('./components'));

export const settings: Feature = {
  navEntries: [
    {
      to: '/settings',
      label: (t) => t.navigation.settings,
      synonyms: (t) => t.synonyms.screens.settings,
      icon: IconSettings,
      group: 'bottom',
      key: 'e',
    },
  ],
  screens: [
    { path: '/settings', show: SettingsScreen },
    { path: '/settings/passkeys', show: PasskeysScreen },
  ],
};
