import { IconChevronDown, IconChevronRight } from '@tabler/icons-react';
import { type ReactNode, useDeferredValue, useState } from 'react';
import { readStored, writeStored } from '@/lib/storage';
import { useText } from '@/state/language';
import classes from './frame.module.css';

/** The groups that have a heading, in sidebar order. */
export const collapsibleGroups = ['serviceDesk', 'changes', 'assets', 'operations', 'organisation', 'more'] as const;

interface SidebarGroupProps {
  group: (typeof collapsibleGroups)[number];
  /** the sidebar is too narrow for a heading, so the entries are always shown */
  iconsOnly: boolean;
  containsCurrent: boolean;
  items: readonly ReactNode[];
}

/**
 * A collapsible group of sidebar entries, which remembers whether the user left it open. It also opens for as long as one of its screens is
 * shown, unless the user closes it. Renders nothing without entries.
 */
export function SidebarGroup({ group, iconsOnly, containsCurrent, items }: SidebarGroupProps) {
  const t = useText();
  const storageKey = `sidebar-group:${group}`;
  const wasLeftOpen = () => (readStored(storageKey) ?? (group === 'serviceDesk' ? 'open' : 'closed')) === 'open';
  const initialState = () => ({ containsCurrent, open: containsCurrent || wasLeftOpen() });
  const [state, setState] = useState(initialState);
  if (state.containsCurrent !== containsCurrent) setState(initialState());
  // The first paint does not wait for the entries of a closed group.
  const hasStarted = useDeferredValue(true, false);
  if (items.length === 0) return null;
  if (iconsOnly) return <ul className={classes.iconGroup}>{items}</ul>;
  const Arrow = state.open ? IconChevronDown : IconChevronRight;
  return (
    <details open={state.open}>
      <summary
        className={classes.groupHeading}
        onClick={(event) => {
          event.preventDefault();
          writeStored(storageKey, state.open ? 'closed' : 'open');
          setState({ containsCurrent, open: !state.open });
        }}
      >
        <span className="ellipsis">{t.navigation.groups[group]}</span>
        <Arrow size={14} stroke={1.5} aria-hidden />
      </summary>
      <ul>{(state.open || hasStarted) && items}</ul>
    </details>
  );
}
