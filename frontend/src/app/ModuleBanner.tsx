import { IconEyeOff } from '@tabler/icons-react';
import { Link, useLocation } from '@tanstack/react-router';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useHiddenModules } from '@/state/modules';
import { navEntries } from './features';
import classes from './frame.module.css';
import { findCurrentEntry } from './sidebarEntries';

/** Says that the open screen belongs to a module that is switched off. Links, such as those of approvals, still lead there. */
export function ModuleBanner() {
  const t = useText();
  const { keys } = useHiddenModules();
  const maySwitch = useMay('config.publish');
  const module = useLocation({ select: ({ pathname }) => findCurrentEntry(navEntries, pathname, {})?.module });
  if (module === undefined || !keys.includes(module)) return null;
  return (
    <section className={classes.outage} data-calm aria-label={t.configTopics.modules}>
      <IconEyeOff size={16} stroke={1.5} aria-hidden />
      <span>{t.modules.isOff({ name: t.modules.names[module] })}</span>
      {maySwitch && (
        <Link to="/configuration/$topic" params={{ topic: 'modules' }}>
          {t.configTopics.modules}
        </Link>
      )}
    </section>
  );
}
