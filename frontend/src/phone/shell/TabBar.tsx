import { IconInbox, IconMenu2 } from '@tabler/icons-react';
import { Link, useLocation } from 'wouter';
import { useText } from '@/state/language';
import type { NavigationEntry } from '../feature';
import { navigation } from './features';
import classes from './shell.module.css';

const tabs: readonly NavigationEntry[] = [
  { path: '/', label: (t) => t.phone.myWork, icon: IconInbox },
  ...navigation.filter(({ isTab }) => isTab),
  { path: '/more', label: (t) => t.common.more, icon: IconMenu2 },
];

/** Returns the path of the tab under which a screen is found. */
function tabOf(screen: string): string {
  const entry = [...tabs, ...navigation].find(({ path }) => `${screen}/`.startsWith(`${path}/`));
  if (entry === undefined) return '/';
  return tabs.includes(entry) ? entry.path : '/more';
}

/** The main navigation, at the bottom of the screen, where a thumb reaches it. */
export function TabBar() {
  const t = useText();
  const [current] = useLocation();
  return (
    <nav className={classes.tabs}>
      {tabs.map(({ path, label, icon: TabIcon }) => (
        <Link key={path} href={path} aria-current={path === tabOf(current) ? 'page' : undefined}>
          <TabIcon size={24} aria-hidden />
          {label(t)}
        </Link>
      ))}
    </nav>
  );
}
