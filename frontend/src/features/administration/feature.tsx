import { IconShieldCog } from '@tabler/icons-react';
import { lazyComponents } from '@/records/lazyComponents';
import type { Feature, NavEntry } from '@/records/feature';

const { AdministrationScreen } = lazyComponents(() => import('./components'));

/** The home of everything that administrators do. `allEntries` returns the entries of all features, of which it lists its group. */
export function administration(allEntries: () => readonly NavEntry[]): Feature {
  return {
    needs: ['config.publish', 'cluster.manage'],
    navEntries: [
      {
        to: '/administration',
        subLists: ['/configuration', '/connections', '/setup-checklist'],
        label: (t) => t.administration.title,
        synonyms: (t) => t.administration.synonyms.title,
        icon: IconShieldCog,
        group: 'bottom',
      },
    ],
    screens: [{ path: '/administration', show: () => <AdministrationScreen entries={allEntries()} /> }],
  };
}
